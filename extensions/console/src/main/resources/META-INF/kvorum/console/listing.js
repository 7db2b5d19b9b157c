/** Reads keys in pages, so that a store of a million keys costs no more than what is shown of it. */
import {call} from './api.js';
import {contains, endOf, fromBase64, rangeOf, read, toBase64, toText} from './bytes.js';

/** Entries of a folder that are shown at once. */
const PAGE = 100;

const FEW = 5;

/** Keys that one request reads while it looks for text. */
const SEARCH_PAGE = 5000;

/** Keys after which a search asks whether to go on. */
const SEARCH_MAX = 100_000;

/** Keys from one on, without values. What this member has is enough, so lists work without a majority too. */
async function keysFrom(from, to, limit) {
    const answer = await call('kv/range', {
        key: toBase64(from),
        range_end: toBase64(to),
        limit,
        keys_only: true,
        serializable: true,
    });
    return {keys: (answer.kvs ?? []).map(row => fromBase64(row.key)), more: answer.more ?? false};
}

/** Where the next entry begins: behind a key, or behind everything in a folder. */
const behind = entry => (entry.folder ? endOf(entry.key) : entry.key + '\0');

/**
 * Lists what is directly below a prefix: keys, and folders, whose names end with the separator. A folder costs one request at
 * most, however much is in it.
 *
 * @param {string} from where to go on, or the prefix itself
 * @param {string} end where to stop: behind all that have the prefix
 * @returns {AsyncGenerator<{entries: {key: string, folder: boolean}[], next: ?string}>} parts as they come; next is where the
 * following page begins
 */
export async function* list(prefix, separator, from = prefix || '\0', end = endOf(prefix)) {
    let left = PAGE;
    let limit = PAGE;
    while (left > 0) {
        const {keys, more} = await keysFrom(from, end, limit);
        let last = null;
        const entries = [];
        for (const key of keys) {
            if (last?.folder && key.startsWith(last.key)) {
                continue;
            }
            if (entries.length === left) {
                yield {entries, next: behind(last)};
                return;
            }
            // A separator at the very beginning is part of the first name: /registry, not an empty name and registry.
            const found = separator ? key.indexOf(separator, prefix.length + 1) : -1;
            last = found < 0 ? {key, folder: false} : {key: key.slice(0, found + separator.length), folder: true};
            entries.push(last);
        }
        left -= entries.length;
        // Among large folders the first keys of each are enough.
        limit = entries.length > 1 ? PAGE : FEW;
        from = last === null ? end : behind(last);
        const done = !more || last === null || from === '\0' || (end !== '\0' && from >= end);
        yield {entries, next: done ? null : from};
        if (done) {
            return;
        }
    }
}

/** How many keys there are below each prefix, by one request. */
export async function counts(prefixes) {
    if (!prefixes.length) {
        return [];
    }
    const answer = await call('kv/txn', {
        success: prefixes.map(prefix => ({request_range: {...rangeOf(prefix), count_only: true, serializable: true}})),
    });
    return answer.responses.map(response => response.response_range.count ?? '0');
}

/** All keys, as a range. */
export const EVERYTHING = {from: '\0', to: '\0'};

/**
 * Looks for keys that have a text in them, in any letters' case; those that begin with it come first.
 *
 * @param ranges where to look
 * @param {string} after a key that an earlier search has come to, or nothing
 * @returns {AsyncGenerator<{found: string[], searched: number, next: ?string}>} next is null at the end
 */
export async function* search(text, ranges, after) {
    const wanted = text.toLowerCase();
    const bytes = read(text);
    const whole = ranges[0] === EVERYTHING;
    const first = new Set(whole && !after ? (await keysFrom(bytes, endOf(bytes), PAGE)).keys : []);
    yield {found: [...first], searched: 0, next: null};
    let searched = 0;
    for (const {from, to} of ranges) {
        let next = after && after > from ? after : from;
        while (next !== null && (to === '\0' || next < to)) {
            if (searched >= SEARCH_MAX) {
                yield {found: [], searched, next};
                return;
            }
            const {keys, more} = await keysFrom(next, to, SEARCH_PAGE);
            searched += keys.length;
            next = more ? keys.at(-1) + '\0' : null;
            const found = keys.filter(
                key => !first.has(key) && (key.includes(bytes) || toText(key)?.toLowerCase().includes(wanted)),
            );
            yield {found, searched, next: null};
        }
    }
}

/** What a user may read, if that is not everything: ranges in order, without those that others have in them. */
export async function readable(user) {
    const {roles = []} = await call('auth/user/get', {name: user});
    const answers = await Promise.all(roles.map(role => call('auth/role/get', {role})));
    const ranges = answers
        .flatMap(answer => answer.perm ?? [])
        .filter(permission => permission.permType !== 'WRITE')
        .map(({key, range_end: end}) => ({from: fromBase64(key), to: end ? fromBase64(end) : fromBase64(key) + '\0'}))
        .sort((one, other) => (one.from < other.from ? -1 : 1));
    const within = (inner, outer) =>
        inner !== outer &&
        inner.from >= outer.from &&
        (outer.to === '\0' || (inner.to <= outer.to && inner.to !== '\0'));
    return ranges.filter(
        (range, index) =>
            !ranges.some((other, place) => within(range, other) && (place < index || !within(other, range))),
    );
}

export const inside = (key, prefix) => contains(prefix, endOf(prefix), key);
