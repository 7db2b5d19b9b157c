/** Differences between two texts, line by line. */
import {element} from './dom.js';

/** Pairs of lines that are compared at most; beyond that, all changed lines count as replaced. */
const PAIRS_MAX = 4_000_000;

/** Equal lines that stay around a change. */
const AROUND = 3;

/**
 * @returns {{kind: string, line: string}[]} lines that are same, removed or added, in order
 */
export function difference(before, after) {
    const old = before.split('\n');
    const now = after.split('\n');
    let start = 0;
    while (start < old.length && start < now.length && old[start] === now[start]) {
        start++;
    }
    let end = 0;
    while (end < old.length - start && end < now.length - start && old.at(-1 - end) === now.at(-1 - end)) {
        end++;
    }
    const lines = (kind, from) => from.map(line => ({kind, line}));
    return [
        ...lines('same', old.slice(0, start)),
        ...middle(old.slice(start, old.length - end), now.slice(start, now.length - end)),
        ...lines('same', old.slice(old.length - end)),
    ];
}

/** By the longest common subsequence: lengths[i][j] is that of what is left from line i and line j on. */
function middle(old, now) {
    const result = [];
    const small = old.length * now.length <= PAIRS_MAX;
    const lengths = small ? Array.from({length: old.length + 1}, () => new Uint32Array(now.length + 1)) : null;
    for (let i = old.length - 1; small && i >= 0; i--) {
        for (let j = now.length - 1; j >= 0; j--) {
            lengths[i][j] =
                old[i] === now[j] ? lengths[i + 1][j + 1] + 1 : Math.max(lengths[i + 1][j], lengths[i][j + 1]);
        }
    }
    let i = 0;
    let j = 0;
    while (i < old.length || j < now.length) {
        if (small && i < old.length && j < now.length && old[i] === now[j]) {
            result.push({kind: 'same', line: old[i++]});
            j++;
        } else if (i < old.length && (j === now.length || !small || lengths[i + 1][j] >= lengths[i][j + 1])) {
            result.push({kind: 'removed', line: old[i++]});
        } else {
            result.push({kind: 'added', line: now[j++]});
        }
    }
    return result;
}

/** The changed lines with a few around them. */
export function differenceView(before, after) {
    const lines = difference(before, after);
    const near = lines.map((_, index) =>
        lines.slice(Math.max(0, index - AROUND), index + AROUND + 1).some(line => line.kind !== 'same'),
    );
    if (!near.includes(true)) {
        return element('p.quiet', {}, 'The value is the same.');
    }
    const rows = [];
    lines.forEach(({kind, line}, index) => {
        if (near[index]) {
            const sign = {same: ' ', removed: '−', added: '+'}[kind];
            rows.push(element('span.' + kind, {}, sign + ' ' + line + '\n'));
        } else if (index === 0 || near[index - 1]) {
            rows.push(element('span.gap', {}, '⋯\n'));
        }
    });
    return element('pre.value.difference', {tabindex: 0, 'aria-label': 'Differences'}, rows);
}
