/** The keys as a tree. A folder is read when it is opened, a page at a time. */
import {element, replace} from './dom.js';
import {EVERYTHING, counts, inside, list, readable} from './listing.js';
import {endOf, show} from './bytes.js';
import {problem} from './dialog.js';
import {session} from './api.js';

/** How the address of a key is written. */
export const addressOf = key => '#/keys/' + encodeURIComponent(show(key)).replaceAll('%2F', '/');

export const folderAddressOf = prefix => addressOf(prefix).replace('#/keys/', '#/folder/');

export class Tree {
    /** @param {string} separator between the names of folders */
    constructor(separator) {
        this.separator = separator;
        this.node = element('div.tree', {
            role: 'tree',
            'aria-label': 'Keys',
            keydown: event => this.press(event),
            click: event => this.click(event),
        });
        /** What each row stands for: key, folder, level, and next if it is the row that shows more. */
        this.entries = new WeakMap();
        this.selected = {key: null, folder: false};
        this.root = {key: '', level: 0};
        /** Where there are keys that the user may read. */
        this.ranges = [EVERYTHING];
    }

    /** Reads the first page. @returns {Promise<boolean>} whether there is any key */
    async open() {
        replace(this.node);
        this.ranges = [EVERYTHING];
        try {
            await this.load(this.root, null);
        } catch (error) {
            if (!error.denied || !session.user) {
                throw error;
            }
            this.ranges = await readable(session.user);
            await this.openRanges();
        }
        this.rows()[0]?.setAttribute('tabindex', 0);
        return this.node.childElementCount > 0;
    }

    /** A user may see parts of the store: what has a common beginning is a folder. */
    async openRanges() {
        for (const {from, to} of this.ranges) {
            if (to === from + '\0' || to === endOf(from)) {
                this.insert([{key: from, level: 1, folder: to === endOf(from)}], null);
            } else {
                await this.load({key: '', level: 0, end: to}, null, from);
            }
        }
    }

    rows() {
        return [...this.node.children];
    }

    /**
     * Adds a page of what is in a folder behind a row, or at the end. Parts appear as they come; it stops when the folder is closed
     * meanwhile.
     */
    async load(folder, row, from) {
        const level = folder.level + 1;
        const added = [];
        const turn = (folder.turn = {});
        const place = () => (added.length ? (this.inside(added.at(-1)).at(-1) ?? added.at(-1)) : row);
        let next = null;
        for await (const part of list(folder.key, this.separator, from, folder.end)) {
            if (folder.turn !== turn || row?.isConnected === false) {
                return [];
            }
            added.push(
                ...this.insert(
                    part.entries.map(entry => ({...entry, level, above: folder.key})),
                    place(),
                ),
            );
            next = part.next;
        }
        if (next !== null) {
            added.push(...this.insert([{level, more: true, next, above: folder}], place()));
        }
        this.count(added);
        return added;
    }

    insert(entries, before) {
        const rows = entries.map(entry => this.row(entry));
        before ? before.after(...rows) : this.node.append(...rows);
        return rows;
    }

    row(entry) {
        const name = entry.more ? 'Show more' : show(entry.above ? entry.key.slice(entry.above.length) : entry.key);
        const row = element(
            entry.folder || entry.more ? 'div.row' : 'a.row',
            {
                role: 'treeitem',
                tabindex: -1,
                'aria-level': entry.level,
                title: entry.more ? null : show(entry.key),
                'aria-expanded': entry.folder ? 'false' : null,
                href: entry.folder || entry.more ? null : addressOf(entry.key),
            },
            element('span.name', {}, name),
            entry.folder && element('span.count'),
        );
        row.classList.toggle('more', entry.more ?? false);
        row.style.setProperty('--level', entry.level);
        row.ariaSelected = String(this.isSelected(entry));
        this.entries.set(row, entry);
        return row;
    }

    /** Says how much is in folders; nothing is missing if the server will not tell. */
    async count(rows) {
        const folders = rows.filter(row => this.entries.get(row).folder);
        try {
            const numbers = await counts(folders.map(row => this.entries.get(row).key));
            folders.forEach((row, index) => (row.lastChild.textContent = Number(numbers[index]).toLocaleString('en')));
        } catch {
            // A user may lack the right for one of them.
        }
    }

    /** A folder's name leads to its page. Its arrow only opens or closes it. */
    click(event) {
        const row = event.target.closest('[role=treeitem]');
        if (!row) {
            return;
        }
        this.focus(row);
        const entry = this.entries.get(row);
        const onArrow = event.detail > 0 && event.clientX < row.firstChild.getBoundingClientRect().left;
        const navigates = entry?.folder && entry.key !== '' && !onArrow && !this.isSelected(entry);
        if (navigates) {
            location.hash = folderAddressOf(entry.key);
        }
        if (entry && !(navigates && row.ariaExpanded === 'true')) {
            this.use(row);
        }
    }

    /** Opens or closes a folder; a key is a link, and goes by itself. */
    async use(row) {
        const entry = this.entries.get(row);
        if (entry.more) {
            await this.busy(row, async () => {
                const added = await this.load(entry.above, row, entry.next);
                row.remove();
                added.length && this.focus(added[0]);
            });
        } else if (entry.folder && row.ariaExpanded === 'true') {
            row.ariaExpanded = 'false';
            entry.turn = null;
            this.inside(row).forEach(inner => inner.remove());
        } else if (entry.folder) {
            row.ariaExpanded = 'true';
            await this.busy(row, () => this.load(entry, row));
        }
    }

    async busy(row, work) {
        row.ariaBusy = 'true';
        try {
            await work();
        } catch (error) {
            row.ariaExpanded = row.ariaExpanded && 'false';
            row.after(element('div', {role: 'treeitem'}, problem(error)));
        }
        row.ariaBusy = null;
    }

    /** The rows of what is in a folder. */
    inside(row) {
        const rows = this.rows();
        const start = rows.indexOf(row) + 1;
        const level = this.entries.get(row).level;
        const end = rows.findIndex(
            (other, index) => index >= start && (this.entries.get(other)?.level ?? level + 1) <= level,
        );
        return rows.slice(start, end < 0 ? rows.length : end);
    }

    focus(row) {
        this.node.querySelector('[tabindex="0"]')?.setAttribute('tabindex', -1);
        row.setAttribute('tabindex', 0);
        row.focus();
    }

    /** The keys that people expect of a tree. */
    press(event) {
        const row = event.target.closest('[role=treeitem]');
        const rows = this.rows();
        const at = rows.indexOf(row);
        const level = this.entries.get(row)?.level;
        const open = row?.ariaExpanded === 'true';
        const goals = {
            ArrowDown: () => rows[at + 1],
            ArrowUp: () => rows[at - 1],
            Home: () => rows[0],
            End: () => rows.at(-1),
            ArrowRight: () => (open ? rows[at + 1] : row.ariaExpanded && this.use(row) && row),
            ArrowLeft: () =>
                open
                    ? this.use(row) && row
                    : rows.slice(0, at).findLast(other => this.entries.get(other)?.level < level),
            ' ': () => row.click() ?? row,
            Enter: () => row.click() ?? row,
        };
        const goal = goals[event.key];
        if (row && goal && !event.ctrlKey && !event.metaKey && !event.altKey) {
            event.preventDefault();
            const next = goal();
            next && this.focus(next);
        }
    }

    /** A key is gone; the folders around it stay as they are. */
    remove(key) {
        this.rows()
            .find(row => this.isKey(row, key))
            ?.remove();
    }

    isKey(row, key) {
        const entry = this.entries.get(row);
        return entry !== undefined && !entry.folder && !entry.more && entry.key === key;
    }

    /** Marks the key or the folder that is shown beside the tree. */
    select(key, folder) {
        this.selected = {key, folder};
        this.rows().forEach(row => (row.ariaSelected = String(this.isSelected(this.entries.get(row)))));
    }

    isSelected(entry) {
        return entry?.key === this.selected.key && Boolean(entry.folder) === this.selected.folder;
    }

    /** Opens the folders on the way to a key, as far as their first pages show it. */
    async reveal(key) {
        for (let row = this.toward(key); row && row.ariaExpanded === 'false'; row = this.toward(key)) {
            await this.use(row);
            if (row.ariaExpanded === 'false') {
                break; // It failed to load, or the user closed it.
            }
        }
        this.node.querySelector('[aria-selected=true]')?.scrollIntoView({block: 'nearest'});
    }

    /** The innermost folder that has a key in it. */
    toward(key) {
        return this.rows().findLast(row => this.entries.get(row)?.folder && inside(key, this.entries.get(row).key));
    }
}
