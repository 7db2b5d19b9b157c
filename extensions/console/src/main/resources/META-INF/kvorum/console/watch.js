/** The page that shows changes as they happen. */
import {button, element, empty, replace} from './dom.js';
import {rangeOf, read, show} from './bytes.js';
import {problem} from './dialog.js';
import {addressOf} from './tree.js';
import {changeView} from './history.js';
import {size} from './value.js';
import {Watch} from './stream.js';

/** Changes that stay on the page. */
const SHOWN_MAX = 500;
const RETRY_MILLISECONDS = 2000;

const behind = revision => (BigInt(revision) + 1n).toString();

export function watchPage(prefix) {
    const input = element('input', {
        value: show(prefix ?? ''),
        placeholder: 'All keys',
        'aria-label': 'Prefix',
        autocomplete: 'off',
        spellcheck: 'false',
        'data-shortcut': '/',
    });
    const state = element('span.quiet', {role: 'status'});
    const list = element('div.history.changes');
    const hint = element('div');
    const trouble = element('div');
    const toggle = button('Start', () => (running ? stop() : start()), 'main');
    const node = element(
        'div.page',
        {},
        element('h1', {}, 'Watch'),
        element(
            'form.tools',
            {
                submit: event => {
                    event.preventDefault();
                    stop();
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
    let running = null;
    /** Whether the member has created the running watch. Until then a change may pass unseen. */
    let created = false;
    let retry = null;
    let next;
    let seen = 0;
    let waiting = [];

    function clear() {
        seen = 0;
        replace(list);
        tell();
    }

    function tell() {
        const count = `${seen.toLocaleString('en')} ${seen === 1 ? 'change' : 'changes'}`;
        const active = created ? `Watching · ${count}` : 'Connecting…';
        replace(state, running ? active : seen ? `Stopped · ${count}` : '');
        toggle.textContent = running ? 'Stop' : 'Start';
        replace(
            hint,
            list.firstChild || (running && !created)
                ? null
                : running
                  ? empty('Waiting for changes', 'Each put and delete appears here as it happens.')
                  : empty('See changes as they happen', 'Enter a prefix, or leave the field empty to watch all keys.'),
        );
    }

    function start() {
        next = undefined;
        connect(read(input.value));
    }

    function connect(watched) {
        clearTimeout(retry);
        replace(trouble);
        created = false;
        running = new Watch(rangeOf(watched), next, {
            begun(revision) {
                created = true;
                next ??= behind(revision);
                tell();
            },
            events(events) {
                next = behind(events.at(-1).revision);
                seen += events.length;
                if (!waiting.length) {
                    requestAnimationFrame(draw);
                }
                waiting = waiting.concat(events).slice(-SHOWN_MAX);
            },
            end(error) {
                running = null;
                tell();
                if (error.code === null && !error.compacted) {
                    // The next one begins where this one ended, so that nothing is missed.
                    replace(trouble, problem(error));
                    retry = setTimeout(() => connect(watched), RETRY_MILLISECONDS);
                } else {
                    replace(trouble, problem(error, start));
                }
            },
        });
        tell();
    }

    function draw() {
        const time = new Date().toLocaleTimeString();
        list.prepend(...waiting.reverse().map(change => row(change, time)));
        waiting = [];
        while (list.childElementCount > SHOWN_MAX) {
            list.lastChild.remove();
        }
        tell();
    }

    function stop() {
        clearTimeout(retry);
        running?.close();
        running = null;
        tell();
    }

    tell();
    if (prefix !== null) {
        start();
    }
    return {node, close: stop};
}

function row(change, time) {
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
            element('time.quiet', {}, time),
        ),
        content,
    );
    return details;
}
