/** A folder: how many keys have its prefix, what is directly in it, and its deletion. */
import {button, element, empty, patch, reconcile, replace} from './dom.js';
import {call} from './api.js';
import {breadcrumbs} from './breadcrumbs.js';
import {rangeOf, show} from './bytes.js';
import {ask, field, problem, say} from './dialog.js';
import {createKey} from './edit.js';
import {Listing, counts} from './listing.js';
import {loader} from './live.js';
import {readsNothing} from './readable.js';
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
        this.changed = changed;
        this.listing = new Listing(prefix, separator, () => this.draw());
        this.total = element('strong', {title: 'Including subfolders'});
        this.deleteButton = button('Delete folder', () => this.remove());
        this.rows = element('div.entries');
        this.foot = element('div');
        this.refusal = element('div');
        const trouble = element('div');
        const create = button('New key', () => this.create());
        const tools = element('div.tools', {}, this.total, element('span.space'), create, this.deleteButton);
        const body = element('div', {}, tools, this.rows, this.foot);
        this.node = element('article', {}, breadcrumbs(prefix, separator), trouble, this.refusal, body);
        this.refresh = loader(trouble, async () => {
            patch(this.total, keys((await counts([prefix]))[0]));
            await this.listing.load();
        });
        this.draw();
        this.refresh();
    }

    close() {
        this.listing.close();
    }

    draw() {
        const {entries, next, error, isLoaded} = this.listing;
        this.rows.hidden = this.deleteButton.hidden = !entries.length;
        reconcile(
            this.rows,
            entries.map(entry => ({...entry, id: entry.key})),
            entry => this.row(entry),
            (row, {count}) => count === undefined || patch(row.lastChild, keys(count)),
        );
        const none = readsNothing(this.prefix)
            ? empty('No readable keys', 'This user has no permission to read this folder.')
            : empty('This folder is empty', 'A folder exists only while a key has its prefix.');
        const foot = error
            ? problem(error, this.refresh)
            : next !== null
              ? button('Show more', () => this.listing.load(true))
              : isLoaded && !entries.length
                ? none
                : null;
        patch(this.foot, foot);
    }

    row({key, folder}) {
        return element(
            'a.row',
            {href: folder ? folderAddressOf(key) : addressOf(key)},
            // A key may be the prefix itself.
            element('span.name', {}, show(key.slice(this.prefix.length) || key)),
            folder && element('span.count'),
        );
    }

    async create() {
        (await createKey(this.prefix, this.prefix)) && this.changed();
    }

    /** Counts again, linearizably, and deletes only if no key has been created since that count. */
    async remove() {
        const range = rangeOf(this.prefix);
        let counted;
        replace(this.refusal);
        try {
            counted = await call('kv/range', {...range, limit: 1, count_only: true});
        } catch (error) {
            replace(this.refusal, problem(error));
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
        this.refresh();
    }
}
