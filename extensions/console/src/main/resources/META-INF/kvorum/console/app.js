/** Shows the page that the address names, and asks for a login when the server wants one. */
import {button, element, replace} from './dom.js';
import {post, session} from './api.js';
import {read} from './bytes.js';
import {ask, field, say} from './dialog.js';
import {hasUnsavedText, mayDiscard} from './draft.js';
import {follow, poll} from './live.js';
import {keysPage} from './keys.js';
import {watchPage} from './watch.js';
import {leasesPage} from './leases.js';
import {usersPage} from './users.js';
import {clusterPage} from './cluster.js';

const PAGES = {keys: keysPage, watch: watchPage, leases: leasesPage, users: usersPage, cluster: clusterPage};

const main = document.querySelector('main');
const user = document.getElementById('user');
let name = null;
let page = null;
let address = null;

/** Pages that keep running while others are shown, by name. */
const background = new Map();

/** An address is #/page, or #/page/what, in the form of keys that people type. #/folder/prefix belongs to the keys. */
function go() {
    address = location.href;
    const [, wanted, argument] = /^#\/(\w+)(?:\/(.*))?$/s.exec(location.hash) ?? [];
    const next = Object.hasOwn(PAGES, wanted) ? wanted : 'keys';
    // An empty prefix stands for all keys.
    const what = argument || (argument === '' && next === 'watch') ? read(decoded(argument)) : null;
    if (next === name && page.go) {
        page.go(what, wanted === 'folder');
        return;
    }
    page?.keepsRunning ? background.set(name, page) : page?.close?.();
    name = next;
    background.get(next)?.go(what);
    page = background.get(next) ?? PAGES[next](what, wanted === 'folder');
    background.delete(next);
    follow(page);
    replace(main, page.node);
    document.title = `${document.querySelector(`nav a[href="#/${next}"]`).textContent} · Kvorum`;
    document
        .querySelectorAll('nav a')
        .forEach(link =>
            link.hash === `#/${next}`
                ? link.setAttribute('aria-current', 'page')
                : link.removeAttribute('aria-current'),
        );
}

/** People type addresses too. */
function decoded(text) {
    try {
        return decodeURIComponent(text);
    } catch {
        return text;
    }
}

/** An address may name a key, so each history entry belongs to the session that visited it. Other sessions get only its page. */
function claimAddress() {
    const isForeign = history.state !== null && history.state !== session.id;
    history.replaceState(session.id, '', isForeign ? location.hash.split('/', 2).join('/') || '#/keys' : undefined);
}

/** Removes all that a user has seen or typed. */
function forget() {
    [page, ...background.values()].forEach(one => one.close?.());
    background.clear();
    document.querySelectorAll('dialog, .said').forEach(node => node.remove());
    name = page = null;
    go();
}

let asking = null;

/** Calls that fail at the same time wait for the same answer. */
session.login = () => (asking ??= login().finally(() => (asking = null)));

async function login() {
    const who = element('input', {required: true, autocomplete: 'username', value: session.user ?? ''});
    const password = element('input', {type: 'password', autocomplete: 'current-password'});
    const isExpired = session.user !== null;
    password.autofocus = isExpired;
    let token;
    const done = await ask({
        title: isExpired ? 'Your session has expired' : 'Log in',
        text: isExpired
            ? 'Log in again to continue. Logging in as another user discards unsaved changes.'
            : 'Authentication is enabled. You are logged out when you leave or reload the page.',
        action: 'Log in',
        fields: [field('Name', who), field('Password', password)],
        run: async () => ({token} = await post('auth/authenticate', {name: who.value, password: password.value})),
    });
    session.declined = !done;
    done && session.set(who.value, token);
    return done;
}

async function logout() {
    if (await mayDiscard(main)) {
        session.set(null, null);
        say('Logged out.');
    }
}

session.changed = hasLeft => {
    replace(user, session.user !== null && [element('span', {}, session.user), button('Log out', logout)]);
    claimAddress();
    hasLeft && forget();
    poll();
};

for (const type of ['click', 'keydown', 'hashchange']) {
    addEventListener(type, ({key = 'Enter'}) => (session.declined &&= key !== 'Enter'), {capture: true});
}

/** A slash goes to the field of the page, as in many consoles. */
addEventListener('keydown', event => {
    const field = main.querySelector('[data-shortcut="/"]');
    if (event.key === '/' && field && !event.target.closest('input, textarea, select, dialog')) {
        event.preventDefault();
        field.focus();
        field.select();
    }
});

let clicked = {};

/** The second click of a double-click must not press another button that the first one has put under the pointer. */
addEventListener(
    'click',
    event => {
        const target = event.target.closest('button');
        if (event.detail <= 1) {
            clicked = {target, label: target?.textContent};
        } else if (target && (target !== clicked.target || target.textContent !== clicked.label)) {
            event.preventDefault();
            event.stopPropagation();
        }
    },
    {capture: true},
);

/** In Firefox, a link to the current address erases the entry's owner without an event. */
addEventListener('click', event => {
    if (event.target.closest('a')?.href === location.href && !event.ctrlKey && !event.metaKey && !event.shiftKey) {
        event.preventDefault();
    }
});

// So does Enter in its address bar. The entry is claimed again before the user can leave it through the page.
for (const type of ['pointermove', 'click', 'keydown', 'beforeunload']) {
    addEventListener(type, () => history.state === session.id || claimAddress(), {capture: true});
}
addEventListener('popstate', claimAddress);
addEventListener('hashchange', async () => ((await mayDiscard(main)) ? go() : history.pushState(session.id, '', address)));
addEventListener('beforeunload', event => hasUnsavedText(document) && event.preventDefault());

/** The back/forward cache would bring the page back with its token and its data. */
addEventListener('pagehide', () => {
    session.token = session.id = null;
    document.body.replaceChildren();
});
addEventListener('pageshow', ({persisted}) => {
    if (persisted) {
        claimAddress();
        location.reload();
    }
});

// A reload hands its address on to the next session, because it is already on the screen.
if (history.state !== null && performance.getEntriesByType('navigation')[0]?.type === 'reload') {
    session.id = Math.random();
    history.replaceState(session.id, '');
}
claimAddress();
go();
