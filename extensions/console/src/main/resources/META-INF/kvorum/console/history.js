/** The revisions of a key, newest first, each with what it changed. */
import {button, element, replace} from './dom.js';
import {call} from './api.js';
import {fromBase64, toBase64} from './bytes.js';
import {problem} from './dialog.js';
import {differenceView} from './diff.js';
import {copy, formOf, size, valueView, written} from './value.js';
import {changesOf} from './stream.js';

/** Revisions that are read at once. */
const PAGE = 20;

/** Changes of earlier lives that are read at once. */
const EARLIER_MAX = 200;

export class HistoryList {
    /** @param {?Object} row the newest one; null if the key does not exist */
    constructor(key, row) {
        this.key = key;
        this.row = row;
        this.list = element('div.history');
        this.foot = element('div.tools');
        this.node = element('section', {'aria-label': 'History'}, this.list, this.foot);
        if (row) {
            this.walk({
                revision: row.mod_revision,
                version: row.version,
                value: fromBase64(row.value),
                created: row.create_revision,
            });
        } else {
            replace(
                this.foot,
                button('Look for earlier values', () => this.lookBack(null)),
            );
        }
    }

    /** Goes from one revision of the value to the one before it: each read names the next. */
    async walk(newer) {
        replace(this.foot, element('span.quiet', {role: 'status'}, 'Reading…'));
        try {
            for (let count = 0; count < PAGE; count++) {
                const older = newer.version === '1' ? null : await this.at(BigInt(newer.revision) - 1n);
                this.list.append(entry(newer, older, this.list.childElementCount === 0));
                if (older === null) {
                    replace(
                        this.foot,
                        element('span.quiet', {}, `Created in revision ${newer.created}.`),
                        button('Look for earlier values', () => this.lookBack(newer.created)),
                    );
                    return;
                }
                newer = older;
            }
            replace(
                this.foot,
                button('Show older revisions', () => this.walk(newer)),
            );
        } catch (error) {
            if (/compacted/.test(error.message)) {
                this.list.append(entry(newer, undefined, this.list.childElementCount === 0));
                replace(this.foot, element('span.quiet', {}, 'Older revisions have been compacted.'));
            } else {
                replace(
                    this.foot,
                    problem(error, () => this.walk(newer)),
                );
            }
        }
    }

    async at(revision) {
        const {
            kvs: [row],
        } = await call('kv/range', {key: toBase64(this.key), revision: revision.toString()});
        return {
            revision: row.mod_revision,
            version: row.version,
            value: fromBase64(row.value),
            created: row.create_revision,
        };
    }

    /** Shows the changes before a revision, also from before the key was deleted. */
    async lookBack(before) {
        replace(this.foot, element('span.quiet', {role: 'status'}, 'Reading the history of the store…'));
        try {
            // One more than is shown: the last one is compared with it.
            const changes = (await changesOf(this.key, before, EARLIER_MAX + 1)).reverse();
            const shown = changes.slice(0, EARLIER_MAX);
            shown.forEach((change, index) => {
                const older = change.version === '1' ? null : changes[index + 1];
                this.list.append(entry(change, older, false));
            });
            replace(
                this.foot,
                changes.length > shown.length
                    ? button('Show older revisions', () => this.lookBack(shown.at(-1).revision))
                    : element('span.quiet', {}, changes.length ? 'No older values remain.' : 'No earlier values remain.'),
            );
        } catch (error) {
            replace(
                this.foot,
                problem(error, () => this.lookBack(before)),
            );
        }
    }
}

/** @param older the change before; null if there was no such key then, undefined if that is not known */
function entry(newer, older, open) {
    const content = element('div');
    const details = element(
        'details',
        {
            open,
            toggle: () =>
                details.open &&
                !content.firstChild &&
                replace(
                    content,
                    changeView(newer.value, older?.value),
                    newer.value !== null && button('Copy this revision', () => copy(newer.value), 'link'),
                ),
        },
        element(
            'summary',
            {},
            element('span.number', {}, newer.revision),
            newer.value === null
                ? element('span.removed', {}, 'deleted')
                : element('span', {}, older === null ? 'created' : `version ${newer.version}`),
            element('span.quiet', {}, newer.value === null ? '' : size(newer.value.length)),
        ),
        content,
    );
    return details;
}

/** What has changed, or the value itself if there is nothing to compare with. */
export function changeView(now, before) {
    if (now === null) {
        return before === null || before === undefined
            ? element('p.quiet', {}, 'The key was deleted.')
            : valueView(before, formOf(before));
    }
    if (before === null || before === undefined) {
        return valueView(now, formOf(now));
    }
    const exact = [now, before].some(value => ['hex', 'tree'].includes(formOf(value))) ? 'hex' : 'text';
    const inForm = form => [before, now].map(value => written(value, form));
    const [old, current] = inForm(formOf(now) === formOf(before) ? formOf(now) : exact);
    // Formatting hides some changes, such as those of white space in JSON.
    return old === current ? differenceView(...inForm(exact)) : differenceView(old, current);
}
