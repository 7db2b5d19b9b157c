/** A folder: how many keys have its prefix, what is directly in it, and its deletion. */
import {button, element, empty, replace} from './dom.js';
import {call} from './api.js';
import {breadcrumbs} from './breadcrumbs.js';
import {rangeOf, show} from './bytes.js';
import {ask, field, problem, say} from './dialog.js';
import {createKey} from './edit.js';
import {counts, list} from './listing.js';
import {addressOf, folderAddressOf} from './tree.js';

/** From this many keys on, a deletion is confirmed by typing their number. */
const TYPED_CONFIRMATION = 100;

const keys = count => `${Number(count).toLocaleString('en')} ${Number(count) === 1 ? 'key' : 'keys'}`;

export class FolderPage {
    /**
     * @param {string} prefix never empty
     * @param {function()} changed called after keys were created or deleted here
     */
    constructor(prefix, separator, changed) {
        this.prefix = prefix;
        this.separator = separator;
        this.changed = changed;
        this.trouble = element('div');
        this.body = element('div');
        this.node = element('article', {}, breadcrumbs(prefix, separator), this.trouble, this.body);
        this.load();
    }

    close() {
        this.closed = true;
    }

    async load() {
        replace(this.trouble);
        try {
            const [count] = await counts([this.prefix]);
            const rows = element('div.entries');
            const foot = element('div');
            const isEmpty = Number(count) === 0;
            replace(
                this.body,
                element(
                    'div.tools',
                    {},
                    element('strong', {title: 'Including subfolders'}, keys(count)),
                    element('span.space'),
                    button('New key', () => this.create()),
                    !isEmpty && button('Delete folder', () => this.remove()),
                ),
                isEmpty ? empty('This folder is empty', 'A folder exists only while a key has its prefix.') : [rows, foot],
            );
            isEmpty || (await this.loadPage(rows, foot));
        } catch (error) {
            replace(this.trouble, problem(error, () => this.load()));
        }
    }

    async loadPage(rows, foot, from) {
        replace(foot);
        const entries = [];
        let next = null;
        try {
            for await (const part of list(this.prefix, this.separator, from)) {
                if (this.closed) {
                    return;
                }
                entries.push(...part.entries);
                next = part.next;
            }
            const folders = entries.filter(entry => entry.folder);
            const numbers = await counts(folders.map(entry => entry.key));
            folders.forEach((entry, index) => (entry.count = numbers[index]));
            rows.append(...entries.map(entry => this.row(entry)));
            replace(foot, next !== null && button('Show more', () => this.loadPage(rows, foot, next)));
        } catch (error) {
            replace(foot, problem(error, () => this.loadPage(rows, foot, from)));
        }
    }

    row({key, folder, count}) {
        return element(
            'a.row',
            {href: folder ? folderAddressOf(key) : addressOf(key)},
            // A key may be the prefix itself.
            element('span.name', {}, show(key.slice(this.prefix.length) || key)),
            folder && element('span.count', {}, keys(count)),
        );
    }

    async create() {
        const key = await createKey(this.prefix, this.prefix);
        if (key !== null) {
            this.changed();
            location.hash = addressOf(key);
        }
    }

    /** Counts again, linearizably, and deletes only if no key has been created since that count. */
    async remove() {
        const range = rangeOf(this.prefix);
        let counted;
        try {
            counted = await call('kv/range', {...range, limit: 1, count_only: true});
        } catch (error) {
            replace(this.trouble, problem(error));
            return;
        }
        const count = counted.count ?? '0';
        const typed = Number(count) >= TYPED_CONFIRMATION && element('input', {inputmode: 'numeric', autocomplete: 'off'});
        let deleted;
        const done = await ask({
            title: `Delete ${keys(count)}?`,
            text: [
                'This deletes every key that begins with ',
                element('code.prefix', {}, show(this.prefix)),
                ', including subfolders and keys that change meanwhile. If a key is added first, nothing is deleted.',
            ],
            fields: typed && field('Number of keys', typed, `Type ${count} to confirm.`),
            action: 'Delete',
            danger: true,
            run: async () => {
                if (typed && typed.value.replace(/[\s,]/g, '') !== count) {
                    throw new Error(`Type ${count} to confirm the deletion.`);
                }
                const limit = String(BigInt(counted.header.revision) + 1n);
                const response = await call('kv/txn', {
                    compare: [{...range, target: 'CREATE', result: 'LESS', create_revision: limit}],
                    success: [{request_delete_range: range}],
                });
                if (!response.succeeded) {
                    throw new Error('Keys were added after the count, so nothing was deleted. Cancel and review the folder.');
                }
                deleted = response.responses[0].response_delete_range.deleted ?? 0;
            },
        });
        if (done) {
            say(`Deleted ${keys(deleted)}.`);
            this.changed();
        }
        this.load();
    }
}
