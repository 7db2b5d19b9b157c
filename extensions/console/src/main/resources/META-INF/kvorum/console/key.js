/** One key: its value, what is known of it, and its history. */
import {button, choice, element, empty, patch, replace} from './dom.js';
import {call} from './api.js';
import {fromBase64, show, toBase64} from './bytes.js';
import {ask, say} from './dialog.js';
import {copy, formOf, formsOf, size, valueView} from './value.js';
import {mayDiscard} from './draft.js';
import {createKey, editor} from './edit.js';
import {breadcrumbs} from './breadcrumbs.js';
import {envelopeOf} from './kubernetes.js';
import {HistoryList} from './history.js';
import {leaseLink} from './leases.js';
import {loader} from './live.js';

export class KeyPage {
    /** @param {function()} changed called when it is seen that the key has come or gone */
    constructor(key, separator, changed) {
        this.key = key;
        this.changed = changed;
        this.part = 'value';
        this.form = null;
        this.news = element('div', {'aria-live': 'polite'});
        this.body = element('div');
        this.facts = element('div');
        const trouble = element('div');
        this.node = element('article', {}, breadcrumbs(key, separator), trouble, this.facts, this.news, this.body);
        this.refresh = loader(trouble, () => (this.wantsLatest ? this.load() : this.look()));
        this.showLatest();
    }

    showLatest() {
        this.wantsLatest = true;
        this.refresh();
    }

    async load() {
        const answer = await call('kv/range', {key: toBase64(this.key)});
        if (!this.wantsLatest) {
            return; // An edit has begun meanwhile.
        }
        const before = this.row;
        this.row = answer.kvs?.[0] ?? null;
        this.wantsLatest = false;
        this.history = undefined;
        replace(this.news);
        this.draw();
        if (before !== undefined && !before !== !this.row) {
            this.changed();
        }
    }

    draw() {
        if (this.row === null) {
            replace(this.facts);
            this.history ??= new HistoryList(this.key, null);
            replace(
                this.body,
                empty(
                    'This key does not exist',
                    'It was deleted, has expired, or never existed.',
                    button('Create it', async () => (await createKey(this.key, this.key)) && this.showLatest(), 'main'),
                ),
                this.history.node,
            );
            return;
        }
        const {row} = this;
        this.value = fromBase64(row.value);
        const object = envelopeOf(this.value);
        replace(
            this.facts,
            element(
                'dl.facts',
                {},
                object && fact('Kind', [element('strong', {}, object.kind), ` (${object.apiVersion})`]),
                fact('Revision', row.mod_revision),
                fact('Version', row.version),
                fact('Created in', row.create_revision),
                fact('Size', size(this.value.length)),
                row.lease && fact('Lease', leaseLink(row.lease)),
                fact(
                    'Access',
                    element('a', {href: '#/users/' + encodeURIComponent(show(this.key))}, 'Who can read it?'),
                ),
            ),
        );
        const forms = formsOf(this.value);
        this.form = this.form in forms ? this.form : formOf(this.value);
        const parts = choice('Part', {value: 'Value', history: 'History'}, this.part, part => {
            this.part = part;
            this.draw();
        });
        const look = choice('Form', forms, this.form, form => {
            this.form = form;
            replace(content, valueView(this.value, form));
        });
        const content = element(
            'div',
            {},
            this.part === 'value' ? valueView(this.value, this.form) : this.historyOf(row),
        );
        replace(
            this.body,
            element(
                'div.tools',
                {},
                parts,
                this.part === 'value' && Object.keys(forms).length > 1 && look,
                element('span.space'),
                button('Copy', () => copy(this.value, this.part === 'value' ? this.form : undefined)),
                button('Edit', () => this.edit()),
                button('Delete', () => this.remove()),
            ),
            content,
        );
    }

    historyOf(row) {
        if (this.history?.row !== row) {
            this.history = new HistoryList(this.key, row);
        }
        return this.history.node;
    }

    edit() {
        this.wantsLatest = false;
        replace(
            this.body,
            editor(this.key, this.row, () => this.endEdit()),
        );
        this.body.querySelector('textarea').focus();
    }

    endEdit() {
        replace(this.body);
        this.showLatest();
    }

    async remove() {
        const key = toBase64(this.key);
        const done = await ask({
            title: 'Delete this key?',
            text: show(this.key),
            action: 'Delete',
            danger: true,
            run: async () => {
                const answer = await call('kv/txn', {
                    compare: [{key, target: 'MOD', result: 'EQUAL', mod_revision: this.row.mod_revision}],
                    success: [{request_delete_range: {key}}],
                });
                if (!answer.succeeded) {
                    throw new Error('The key has changed since you opened it. Review it before you delete it.');
                }
            },
        });
        if (done) {
            say('Deleted.');
            this.showLatest();
        }
    }

    /** Tells when the key has changed, and leaves it to the reader when to see it. A key that was missing is shown at once. */
    async look() {
        const answer = await call('kv/range', {key: toBase64(this.key), keys_only: true});
        const now = answer.kvs?.[0]?.mod_revision;
        const news = element(
            'p.news',
            {},
            now ? `Changed in revision ${now}. ` : 'Deleted. ',
            button('Show', async () => (await mayDiscard(this.body)) && this.endEdit()),
        );
        if (this.row === null && now) {
            this.showLatest();
        } else if (!this.wantsLatest) {
            patch(this.news, now !== this.row?.mod_revision && news);
        }
    }
}

const fact = (name, value) => element('div', {}, element('dt', {}, name), element('dd', {}, value));
