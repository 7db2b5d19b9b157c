/** A key or a folder as a heading, with links to the folders above it. */
import {element} from './dom.js';
import {show} from './bytes.js';
import {folderAddressOf} from './tree.js';

/** Folders that get a link; a key may consist of nothing but separators. */
const LINKS_MAX = 32;

/** Splits as the tree does: a separator at the start of a name belongs to the name. */
export function breadcrumbs(key, separator) {
    const links = [];
    let start = 0;
    while (separator && links.length < LINKS_MAX) {
        const end = key.indexOf(separator, start + 1) + separator.length;
        if (end <= start || end >= key.length) {
            break;
        }
        links.push(element('a', {href: folderAddressOf(key.slice(0, end))}, show(key.slice(start, end))), element('wbr'));
        start = end;
    }
    return [
        element('a.back', {href: '#/keys'}, 'All keys'),
        element('h1.breadcrumbs', {tabindex: -1}, links, show(key.slice(start))),
    ];
}
