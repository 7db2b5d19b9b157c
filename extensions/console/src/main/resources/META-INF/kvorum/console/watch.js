/** The page that shows changes as they happen. */
import {button, element, empty, patch, replace} from './dom.js';
import {Code} from './api.js';
import {rangeOf, read, show} from './bytes.js';
import {problem} from './dialog.js';
import {addressOf} from './tree.js';
import {changeView} from './history.js';
import {size} from './value.js';
import {Watch, behind} from './stream.js';

/** Changes that stay on the page, and also markers. */
const SHOWN_MAX = 500;

export function watchPage(prefix) {
    const input = element('input', {
        placeholder: 'All keys',
        'aria-label': 'Prefix',
        autocomplete: 'off',
        spellcheck: 'false',
        'data-shortcut': '/',
    });
    const state = element('span.quiet', {role: 'status'});
    const list = element('div.history.changes');
    const cut = element('p.news');
    const hint = element('div');
    const trouble = element('div');
    const toggle = button('Start', () => (watched === null ? start() : stop()), 'main');
    const node = element(
        'div.page',
        {},
        element('h1', {}, 'Watch'),
        element(
            'form.tools',
            {
                submit: event => {
                    event.preventDefault();
                    start();
                },
            },
            input,
            toggle,
            button('Clear', () => clear()),
            state,
        ),
        trouble,
        hint,
        list,
    );
    /** The prefix, from Start to Stop. */
    let watched = null;
    /** The prefix of the changes in the list. */
    let listed = null;
    let watch = null;
    /** Whether the watch continues no earlier one, and its start has yet to be marked. */
    let isNew = false;
    /** Whether the member has created the watch. Until then a change may pass unseen. */
    let created = false;
    /** Whether an ended watch is resumed without asking. */
    let resumes = false;
    let isOutdated = false;
    let seen = 0;
    let waiting = [];

    function clear() {
        seen = 0;
        waiting = [];
        replace(list);
        tell();
    }

    function tell() {
        const count = `${seen.toLocaleString('en')} ${seen === 1 ? 'change' : 'changes'}`;
        const running = watched !== null;
        const active = created ? `Watching · ${count}` : watch?.closed ? `Interrupted · ${count}` : 'Connecting…';
        patch(state, running ? active : seen ? `Stopped · ${count}` : '');
        patch(toggle, running ? 'Stop' : 'Start');
        replace(
            hint,
            seen || (running && !created)
                ? null
                : running
                  ? empty('Waiting for changes', 'Each put and delete appears here as it happens.')
                  : empty('See changes as they happen', 'Enter a prefix, or leave the field empty to watch all keys.'),
        );
    }

    function start() {
        watched = read(input.value);
        watched === listed || clear();
        listed = watched;
        isNew = true;
        history.replaceState(history.state, '', addressOf(watched).replace('#/keys/', '#/watch/'));
        connect();
    }

    /** Begins where the last watch ended, so that nothing is missed. */
    const resume = () => connect(watch.next);

    function connect(from) {
        disconnect(false);
        let createdAt;
        watch = new Watch(rangeOf(watched), from, {
            begun(revision) {
                replace(trouble);
                created = true;
                createdAt = BigInt(revision);
                if (isNew) {
                    isNew = false;
                    mark(`The watch started at ${now()}, after revision ${revision}. Earlier changes are missing here.`);
                } else if (BigInt(watch.next) > BigInt(behind(revision))) {
                    skipTo(behind(revision), `The store went back to revision ${revision}. Changes may be missing here.`);
                }
                tell();
            },
            events(events) {
                seen += events.length;
                if (!waiting.length) {
                    requestAnimationFrame(draw);
                }
                // The store does not record when a change happened.
                const received = `received ${now()}`;
                const timed = events.map(one => ({...one, time: BigInt(one.revision) > createdAt ? received : 'replayed'}));
                waiting = waiting.concat(timed).slice(-SHOWN_MAX);
            },
            end(error) {
                if (error.compacted) {
                    skipTo(error.compacted, `Changes may be missing here: revisions up to ${error.compacted} were compacted.`);
                    return;
                }
                // Proxies close idle connections, so a lost one is an error only if the next attempt fails too.
                const isTransient = error.code === Code.UNAVAILABLE;
                replace(trouble, !(created && isTransient) && problem(error, resume));
                disconnect(isTransient || error.wantsLogin);
            },
        });
        tell();
    }

    function mark(text) {
        draw();
        list.prepend(element('p.news.marker', {}, text));
    }

    function skipTo(revision, reason) {
        mark(reason);
        connect(revision);
    }

    function disconnect(isTemporary) {
        watch?.close();
        created = false;
        resumes = isTemporary;
        tell();
    }

    function draw() {
        list.prepend(...waiting.reverse().map(row));
        waiting = [];
        const [rows, markers] = [':scope > details', '.marker'].map(selector => [...list.querySelectorAll(selector)]);
        [...rows.slice(SHOWN_MAX), ...markers.slice(SHOWN_MAX)].forEach(one => one.remove());
        const dropped = seen - SHOWN_MAX;
        if (dropped > 0) {
            patch(cut, `${dropped.toLocaleString('en')} older ${dropped === 1 ? 'change is' : 'changes are'} not shown.`);
            rows[SHOWN_MAX - 1].after(cut);
        }
        tell();
    }

    function stop() {
        watched = null;
        history.replaceState(history.state, '', '#/watch');
        replace(trouble);
        disconnect(false);
    }

    function go(next) {
        if (next !== null && next !== watched) {
            input.value = show(next);
            start();
        }
    }

    /** A socket to a member that does not respond may never report its end. */
    function outdated(error) {
        isOutdated = error?.code === Code.UNAVAILABLE;
        if (isOutdated && created) {
            disconnect(true);
        }
    }

    tell();
    go(prefix);
    return {node, go, outdated, refresh: () => resumes && !isOutdated && resume(), close: () => watch?.close(), keepsRunning: true};
}

const now = () => new Date().toLocaleTimeString();

function row(change) {
    const content = element('div');
    const deleted = change.value === null;
    const details = element(
        'details',
        {
            toggle: () =>
                details.open &&
                !content.firstChild &&
                replace(
                    content,
                    element('p', {}, element('a', {href: addressOf(change.key)}, 'Open the key')),
                    changeView(change.value, change.before),
                ),
        },
        element(
            'summary',
            {},
            element('span.number', {}, change.revision),
            element(
                'span',
                {class: deleted ? 'removed' : 'added'},
                deleted ? 'delete' : change.version === '1' ? 'create' : 'put',
            ),
            element('span.name', {title: show(change.key)}, show(change.key)),
            element('span.quiet', {}, deleted ? '' : size(change.value.length)),
            element('span.quiet', {}, change.time),
        ),
        content,
    );
    return details;
}
