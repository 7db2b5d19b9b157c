/** Shows nested maps and arrays as a tree that folds. A branch is rendered when it is first opened. */
import {element} from './dom.js';

/** Branches with more entries, or below this depth, start folded. */
const OPEN_ENTRIES_MAX = 50;
const OPEN_DEPTH_MAX = 6;

/** Strings that are longer, or have several lines, get a branch of their own. */
const INLINE_MAX = 200;

/** @param {string[]} folded names of branches that start folded */
export const outline = (object, folded) =>
    element('div.value.outline', {'aria-label': 'Value'}, entries(object, folded, 0));

const entries = (parent, folded, depth) =>
    Array.from(parent.entries(), ([name, value]) => entry(String(name), value, folded, depth));

function entry(name, value, folded, depth) {
    const label = element('span.name', {}, name);
    const isText = typeof value === 'string';
    const size = isText ? value.length : (value.size ?? value.length);
    if (isText ? size <= INLINE_MAX && !value.includes('\n') : !size) {
        const shown = value instanceof Map ? '{}' : value === '' ? '""' : String(value);
        return element('div', {}, label, ': ', element(isText ? 'span.text' : 'span.number', {}, shown));
    }
    const content = element('div');
    const render = () => content.firstChild || content.append(...(isText ? [value] : entries(value, folded, depth + 1)));
    const open = !folded.includes(name) && depth < OPEN_DEPTH_MAX && size <= (isText ? INLINE_MAX : OPEN_ENTRIES_MAX);
    open && render();
    const hint = isText ? `${size.toLocaleString('en')} characters` : hintFor(value);
    return element('details', {open, toggle: render}, element('summary', {}, label, element('span.comment', {}, hint)), content);
}

function hintFor(branch) {
    if (Array.isArray(branch)) {
        return branch.length === 1 ? '1 item' : `${branch.length.toLocaleString('en')} items`;
    }
    const name = branch.get('name');
    return typeof name === 'string' ? name.slice(0, 80) : branch.size === 1 ? '1 field' : `${branch.size} fields`;
}
