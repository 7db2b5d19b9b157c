/** The keys that contain a text. */
import {button, element, patch, reconcile} from './dom.js';
import {show} from './bytes.js';
import {search} from './listing.js';
import {loader} from './live.js';
import {addressOf} from './tree.js';

const FOUND_MAX = 500;

/** Keys after which a search asks whether to continue. */
const SEARCHED_STEP = 100_000;

/** Characters of a long key that are shown on each side of the match. */
const CONTEXT = 60;

export class SearchResults {
    /** @param {?string} selected the key that is shown beside the results */
    constructor(text, selected) {
        this.text = text;
        this.selected = selected;
        this.limit = SEARCHED_STEP;
        this.keys = [];
        this.searched = 0;
        this.rows = element('div.tree', {keydown: moveFocus});
        this.state = element('span');
        this.more = button('Continue searching', () => {
            this.limit += SEARCHED_STEP;
            this.more.hidden = true;
            this.refresh();
        });
        this.more.hidden = true;
        const trouble = element('div');
        this.node = element('div', {}, this.rows, element('p.quiet', {role: 'status'}, this.state, this.more), trouble);
        this.refresh = loader(trouble, () => this.read());
        this.refresh();
    }

    close() {
        this.closed = true;
    }

    /** Searches from the first key. Earlier results stay until the search has passed them. */
    async read() {
        const found = new Set();
        for await (const {keys, searched, more} of search(this.text)) {
            if (this.closed) {
                return;
            }
            keys.forEach(key => found.size < FOUND_MAX && found.add(key));
            const isFull = found.size === FOUND_MAX;
            const isLast = isFull || !more || searched >= this.limit;
            if (isLast || this.finishedLimit === undefined || (searched > this.searched && this.finishedLimit < this.limit)) {
                Object.assign(this, {keys: [...found], searched});
                this.select(this.selected);
                patch(
                    this.state,
                    `${found.size.toLocaleString('en')} found in ${searched.toLocaleString('en')} keys. `,
                    isFull ? 'Further matches are not shown.' : !isLast && 'Searching…',
                );
            }
            if (isLast) {
                this.finishedLimit = this.limit;
                this.more.hidden = isFull || !more;
                return;
            }
        }
    }

    select(selected) {
        this.selected = selected;
        reconcile(
            this.rows,
            this.keys.map(key => ({id: key})),
            ({id}) => element('a.row', {href: addressOf(id), title: show(id)}, element('span.name', {}, this.excerpt(show(id)))),
            (row, {id}) => (row.ariaCurrent = id === selected ? 'true' : null),
        );
    }

    excerpt(name) {
        const start = name.toLowerCase().indexOf(this.text.toLowerCase());
        if (start < 0) {
            return name; // The text was typed with other escapes than the key is shown with.
        }
        const end = start + this.text.length;
        return [
            start > CONTEXT && '…',
            name.slice(Math.max(0, start - CONTEXT), start),
            element('mark', {}, name.slice(start, end)),
            name.slice(end, end + CONTEXT),
            name.length > end + CONTEXT && '…',
        ];
    }
}

function moveFocus(event) {
    const {target: row, currentTarget: rows} = event;
    const next = {ArrowDown: row.nextSibling, ArrowUp: row.previousSibling, Home: rows.firstChild, End: rows.lastChild}[event.key];
    if (next) {
        event.preventDefault();
        next.focus();
    }
}
