import {element, replace} from './dom.js';
import {Code, adviceFor} from './api.js';

/**
 * An error as people need it: what happened, and what to do.
 *
 * @param {?function()} retry for a read, whose caller removes the error. An action's error that an outage caused ends with the outage
 */
export function problem(error, retry) {
    return element(
        error.code === Code.UNAVAILABLE && !retry ? 'div.problem.outage' : 'div.problem',
        {role: 'alert'},
        element(
            'strong',
            {},
            error.message
                .replace(/^etcdserver: /, '')
                .replace(/^./, first => first.toUpperCase())
                .replace(/\w$/, '$&.'),
        ),
        ' ',
        adviceFor(error),
        retry && element('button.plain', {type: 'button', click: retry}, 'Try again'),
    );
}

export const waiting = () => element('p.quiet', {role: 'status'}, 'Waiting for the result…');

/**
 * Asks a question, and does what it is about. A request that was sent cannot be cancelled, so the dialog then waits for its result.
 *
 * @param question title, text, fields (elements), action (the word on the button), danger, run, which may throw, and
 * mayCancel(dialog), which may ask another question
 * @returns {Promise<boolean>} whether it was done
 */
export function ask({title, text, fields = [], action, danger = false, wide = false, run = () => {}, mayCancel = () => true}) {
    return new Promise(resolve => {
        const trouble = element('div');
        const confirm = element(danger ? 'button.danger' : 'button.main', {type: 'submit'}, action);
        const cancel = element('button.plain', {type: 'button', click: leave}, 'Cancel');
        const form = element(
            'form',
            {
                async submit(event) {
                    event.preventDefault();
                    confirm.disabled = cancel.disabled = true;
                    replace(trouble, waiting());
                    try {
                        await run();
                        finish(true);
                    } catch (error) {
                        replace(trouble, problem(error));
                        confirm.disabled = cancel.disabled = false;
                        reopen();
                    }
                },
            },
            element('h2', {}, title),
            text && element('p', {}, text),
            fields,
            trouble,
            element('div.actions', {}, cancel, confirm),
        );
        const keydown = event => event.key === 'Escape' && !event.isComposing && leave(event);
        const dialog = element('dialog', {'aria-label': title, keydown, cancel: leave}, form);
        dialog.classList.toggle('wide', wide);
        // Browsers close a dialog at the second cancel event, whatever the page says.
        const reopen = () => dialog.isConnected && !dialog.open && dialog.showModal();
        async function leave(event) {
            event.preventDefault();
            if (!cancel.disabled) {
                (await mayCancel(dialog)) ? finish(false) : reopen();
            }
        }
        function finish(done) {
            dialog.close();
            dialog.remove();
            resolve(done);
        }
        document.body.append(dialog);
        dialog.showModal();
        // Enter alone deletes nothing.
        if (danger) {
            cancel.focus();
        }
    });
}

export const field = (label, input, hint) =>
    element('label.field', {}, element('span', {}, label), input, hint && element('small', {}, hint));

const said = element('output.said', {role: 'status'});

/** Tells that something was done, for a moment. */
export function say(text) {
    replace(said, text);
    said.hidden = false;
    document.body.append(said);
    clearTimeout(said.timer);
    said.timer = setTimeout(() => (said.hidden = true), 4000);
}
