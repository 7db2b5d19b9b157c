/** The page of keys: the tree or what a search found, and beside it the key or the folder that was chosen. */
import {button, element, empty, replace} from './dom.js';
import {Tree} from './tree.js';
import {KeyPage} from './key.js';
import {FolderPage} from './folder.js';
import {createKey} from './edit.js';
import {updatePermissions} from './readable.js';
import {SearchResults} from './search.js';

const SEPARATORS = {'/': '/', '.': '.', ':': ':', '-': '-', '': 'none'};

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
        keydown: event => {
            if (event.key === 'ArrowDown') {
                event.preventDefault();
                (results ? found.querySelector('.row') : tree.node.querySelector('[tabindex="0"]'))?.focus();
            }
        },
    });
    const select = element(
        'select',
        {
            'aria-label': 'Separator',
            title: 'Key separator',
            change: () => {
                separator = select.value;
                tree.split(separator);
                view instanceof FolderPage ? go(shown, true) : tree.select(shown, false);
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
                button('New', create, 'main'),
            ),
            list,
        ),
        detail,
    );
    let shown = null;
    let view = null;
    let results = null;

    function find(text) {
        results?.close();
        results = text ? new SearchResults(text, shown) : null;
        tree.node.hidden = results !== null;
        replace(found, results?.node);
    }

    const refreshList = () => Promise.all([tree.refresh(), results?.refresh()]);
    const refresh = () => Promise.all([refreshList(), view?.refresh()]);

    async function create() {
        if (await createKey(shown ?? '')) {
            refresh();
        }
    }

    function go(next, folder) {
        shown = next;
        view?.close?.();
        view = null;
        page.classList.toggle('chosen', next !== null);
        tree.select(next, folder);
        results?.select(next);
        if (next === null) {
            replace(detail, empty('Choose a key or a folder', 'A key’s value, history and permissions appear here.'));
        } else {
            view = new (folder ? FolderPage : KeyPage)(next, separator, refreshList);
            replace(detail, view.node);
        }
    }

    go(key, isFolder);
    return {
        node: page,
        go,
        refresh: changed => changed && updatePermissions().then(refresh),
        close() {
            tree.collapse('');
            results?.close();
            view?.close?.();
        },
    };
}
