/** Shows the page that the address names, and asks for a login when the server wants one. */
import {button, element, replace} from './dom.js';
import {post, session} from './api.js';
import {read} from './bytes.js';
import {ask, field, say} from './dialog.js';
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

/** An address is #/page, or #/page/what, in the form of keys that people type. #/folder/prefix belongs to the keys. */
function go() {
    const [, wanted, argument] = /^#\/(\w+)(?:\/(.*))?$/s.exec(location.hash) ?? [];
    const next = Object.hasOwn(PAGES, wanted) ? wanted : 'keys';
    const what = argument ? read(decoded(argument)) : null;
    if (next === name && page.go) {
        page.go(what, wanted === 'folder');
        return;
    }
    page?.close();
    name = next;
    page = PAGES[next](what, wanted === 'folder');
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

function again() {
    name = null;
    go();
}

let asking = null;

/** Calls that fail at the same time wait for the same answer. */
session.login = () => (asking ??= login().finally(() => (asking = null)));

async function login() {
    const who = element('input', {required: true, autocomplete: 'username', value: session.user ?? ''});
    const password = element('input', {type: 'password', autocomplete: 'current-password'});
    return ask({
        title: 'Log in',
        text: 'Authentication is enabled. You are logged out when you leave or reload the page.',
        action: 'Log in',
        fields: [field('Name', who), field('Password', password)],
        run: async () => {
            const {token} = await post('auth/authenticate', {name: who.value, password: password.value});
            session.set(who.value, token);
        },
    });
}

session.changed = () =>
    replace(
        user,
        session.user === null
            ? null
            : [
                  element('span', {}, session.user),
                  button('Log out', () => {
                      session.set(null, null);
                      say('Logged out.');
                      again();
                  }),
              ],
    );

/** A slash goes to the field of the page, as in many consoles. */
addEventListener('keydown', event => {
    const field = main.querySelector('[data-shortcut="/"]');
    if (event.key === '/' && field && !event.target.closest('input, textarea, select, dialog')) {
        event.preventDefault();
        field.focus();
        field.select();
    }
});
addEventListener('hashchange', go);
go();
