/** The page of keys: the tree or what a search found, and beside it the key or the folder that was chosen. */
import {button, element, empty, replace} from './dom.js';
import {Tree, addressOf} from './tree.js';
import {KeyPage} from './key.js';
import {FolderPage} from './folder.js';
import {createKey} from './edit.js';
import {search} from './listing.js';
import {show} from './bytes.js';
import {problem} from './dialog.js';

const SEPARATORS = {'/': '/', '.': '.', ':': ':', '-': '-', '': 'none'};
const FOUND_MAX = 500;

/** What stays while other pages are looked at. */
let separator = '/';

/**
 * @param {?string} key to show beside the tree
 * @param {boolean} isFolder whether it is a prefix
 */
export function keysPage(key, isFolder) {
    const tree = new Tree(separator);
    const found = element('div.found');
    const list = element('div.list', {}, tree.node, found);
    const detail = element('div.detail');
    const input = element('input', {
        type: 'search',
        placeholder: 'Find keys',
        'aria-label': 'Find keys',
        autocomplete: 'off',
        spellcheck: 'false',
        'data-shortcut': '/',
        input: () => find(input.value.trim()),
    });
    const select = element(
        'select',
        {
            'aria-label': 'Separator',
            title: 'Key separator',
            change: () => {
                separator = select.value;
                tree.separator = separator;
                view instanceof FolderPage && go(shown, true);
                open();
            },
        },
        Object.entries(SEPARATORS).map(([value, text]) =>
            element('option', {value, selected: value === separator}, text),
        ),
    );
    const page = element(
        'div.keys',
        {},
        element(
            'aside',
            {},
            element(
                'div.tools',
                {},
                input,
                select,
                button(
                    'New',
                    () =>
                        createKey(shown ?? '').then(created => {
                            if (created !== null) {
                                open();
                                location.hash = addressOf(created);
                            }
                        }),
                    'main',
                ),
            ),
            list,
        ),
        detail,
    );
    let shown = null;
    let view = null;
    let turn = 0;

    async function open() {
        try {
            const any = await tree.open();
            replace(
                found,
                any
                    ? null
                    : tree.ranges.length
                      ? empty('No keys yet', 'Keys that clients write appear here.')
                      : empty('No readable keys', 'This user has no role with read permission.'),
            );
            if (shown !== null) {
                await tree.reveal(shown);
            }
        } catch (error) {
            replace(found, problem(error, open));
        }
    }

    /** Begins another search; one that is under way ends. */
    function find(text) {
        turn++;
        tree.node.hidden = text !== '';
        replace(found);
        if (text) {
            hunt({text, from: undefined, searched: 0, rows: element('div.tree')});
        }
    }

    /** @param goal what is looked for, where to go on, and what was found so far */
    async function hunt(goal) {
        const mine = ++turn;
        const {rows} = goal;
        const state = element('p.quiet', {role: 'status'});
        const say = (...more) =>
            replace(
                state,
                `${rows.childElementCount.toLocaleString('en')} found in ${goal.searched.toLocaleString('en')} keys. `,
                more,
            );
        replace(found, rows, state);
        try {
            let next = null;
            const before = goal.searched;
            for await (const part of search(goal.text, tree.ranges, goal.from)) {
                if (mine !== turn) {
                    return;
                }
                goal.searched = before + part.searched;
                rows.append(...part.found.slice(0, FOUND_MAX - rows.childElementCount).map(result));
                if (rows.childElementCount === FOUND_MAX) {
                    say('Further matches are not shown.');
                    return;
                }
                next = part.next;
                say('Searching…');
            }
            say(next !== null && button('Continue searching', () => hunt({...goal, from: next})));
        } catch (error) {
            replace(
                state,
                problem(error, () => hunt(goal)),
            );
        }
    }

    const result = key =>
        element(
            'a.row',
            {href: addressOf(key), title: show(key), 'aria-current': key === shown && 'true'},
            element('span.name', {}, show(key)),
        );

    function go(next, folder) {
        shown = next;
        view?.close();
        view = null;
        page.classList.toggle('chosen', next !== null);
        tree.select(next, folder);
        found
            .querySelectorAll('a')
            .forEach(row =>
                row.getAttribute('href') === addressOf(next ?? '')
                    ? row.setAttribute('aria-current', 'true')
                    : row.removeAttribute('aria-current'),
            );
        if (next === null) {
            replace(detail, empty('Choose a key or a folder', 'A key’s value, history and permissions appear here.'));
        } else {
            view = folder
                ? new FolderPage(next, separator, open)
                : new KeyPage(next, separator, exists => (exists ? open() : tree.remove(next)));
            replace(detail, view.node);
            tree.reveal(next);
        }
    }

    go(key, isFolder);
    open();
    return {node: page, go, close: () => view?.close()};
}
