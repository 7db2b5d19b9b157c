/** Users, roles, and who may read a key. */
import {button, element, empty, patch, replace, table} from './dom.js';
import {call, session} from './api.js';
import {contains, endOf, fromBase64, read, show} from './bytes.js';
import {loader} from './live.js';

/** Calls that are under way at once. */
const SIDE_BY_SIDE = 8;

/** Rows that are shown at first. */
const SHOWN = 100;

const RIGHTS = {READ: 'read', WRITE: 'write', READWRITE: 'read and write'};

/** @param {?string} key whose readers another page has asked for */
export function usersPage(key) {
    const input = element('input', {
        value: key === null ? '' : show(key),
        placeholder: 'Key',
        'aria-label': 'Key',
        autocomplete: 'off',
        spellcheck: 'false',
        'data-shortcut': '/',
        input: () => tell(),
    });
    const trouble = element('div');
    const notice = element('div');
    const answer = element('div', {'aria-live': 'polite'});
    const question = element('section', {}, element('h2', {}, 'Who can read this key?'), element('div.tools', {}, input), answer);
    const lists = element('div');
    const body = element('div', {hidden: true}, notice, question, lists);
    /** Users and roles as of one revision of the authentication data. */
    let known = null;

    const tell = () => patch(answer, input.value ? readers(read(input.value), known) : null);

    const load = loader(trouble, async () => {
        let isCurrent = false;
        try {
            const {enabled = false, authRevision} = await call('auth/status');
            if (known?.enabled !== enabled || known.authRevision !== authRevision) {
                known = {enabled, authRevision, ...(await everyone())};
                draw(known);
            }
            isCurrent = true;
        } finally {
            body.hidden = !isCurrent;
        }
    });

    function draw({enabled, users, roles, all}) {
        patch(notice, !enabled && off(users.length > 0), !all && onlyOwn());
        question.hidden = !all || !users.length;
        tell();
        const userRows = users.map(user => [user.name, user.roles.join(', ') || quiet('none')]);
        const roleRows = roles.map(role => [role.name, role.name === 'root' ? 'all' : rights(role)]);
        replace(
            lists,
            users.length > 0 && section('Users', ['User', 'Roles'], userRows),
            roles.length > 0 && section('Roles', ['Role', 'Permissions'], roleRows),
        );
    }

    load();
    return {node: element('div.page', {}, element('h1', {}, 'Users'), trouble, body), refresh: changed => changed && load()};
}

const quiet = text => element('span.quiet', {}, text);

const off = some =>
    empty(
        some ? 'Authentication is disabled' : 'No users',
        'Any client that can reach this port can read and write all keys.',
        element(
            'p',
            {},
            'To enable authentication: ',
            element('code', {}, some ? 'kvorumctl auth enable' : 'kvorumctl user add root && kvorumctl auth enable'),
        ),
    );

const onlyOwn = () => element('p.quiet', {}, 'Only users with the role root can see other users.');

/** All users and roles, or the own ones of a user who may not see more. */
async function everyone() {
    try {
        const [{users = []}, {roles = []}] = await Promise.all([call('auth/user/list'), call('auth/role/list')]);
        return {users: await each(users, user), roles: await each(roles, role), all: true};
    } catch (error) {
        if (!error.denied || !session.user) {
            throw error;
        }
        const own = await user(session.user);
        return {users: [own], roles: await each(own.roles, role), all: false};
    }
}

const user = async name => ({name, roles: (await call('auth/user/get', {name})).roles ?? []});

async function role(name) {
    const {perm = []} = await call('auth/role/get', {role: name});
    return {
        name,
        permissions: perm.map(one => ({
            right: one.permType ?? 'READ',
            from: fromBase64(one.key),
            to: fromBase64(one.range_end),
        })),
    };
}

async function each(names, ask) {
    const results = [];
    for (let start = 0; start < names.length; start += SIDE_BY_SIDE) {
        results.push(...(await Promise.all(names.slice(start, start + SIDE_BY_SIDE).map(ask))));
    }
    return results;
}

function section(title, titles, rows) {
    const rest = rows.slice(SHOWN);
    const shown = table(titles, rows.slice(0, SHOWN));
    const more = rest.length
        ? button(`Show ${rest.length.toLocaleString('en')} more`, () => {
              shown.tBodies[0].append(...table(titles, rest).tBodies[0].rows);
              more.remove();
          })
        : null;
    return element('section', {}, element('h2', {}, title), shown, more);
}

function rights(role) {
    return role.permissions.length
        ? role.permissions.map(({right, from, to}) =>
              element('span.line', {}, RIGHTS[right], ' ', element('code', {}, range(from, to))),
          )
        : quiet('none');
}

/** Such as "app/…" for a prefix. */
function range(from, to) {
    if (!to) {
        return show(from);
    }
    if (to === '\0') {
        return from === '' || from === '\0' ? 'all keys' : `${show(from)} and all keys after it`;
    }
    return to === endOf(from) ? `${show(from)}…` : `${show(from)} to ${show(to)}`;
}

/** Answers who may read a key, with the role that gives the right. */
function readers(key, {enabled, users, roles}) {
    const may = new Map(
        roles.map(role => [role.name, role.permissions.filter(one => contains(one.from, one.to, key)).map(one => one.right)]),
    );
    const having = (name, rights) => name === 'root' || may.get(name)?.some(right => rights.includes(right));
    const rows = users.flatMap(user => {
        const reading = user.roles.filter(name => having(name, ['READ', 'READWRITE']));
        const writing = user.roles.filter(name => having(name, ['WRITE', 'READWRITE']));
        return reading.length ? [[user.name, writing.length ? 'read and write' : 'read', reading.join(', ')]] : [];
    });
    return [
        !enabled && element('p.quiet', {}, 'Every client can, because authentication is disabled. With authentication enabled:'),
        rows.length ? table(['User', 'Permissions', 'Granted by role'], rows) : element('p.quiet', {}, 'No user can read this key.'),
    ];
}
