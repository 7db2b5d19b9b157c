/** Writes keys, and never over a change that the writer has not seen: each write compares the revision first. */
import {button, element, replace} from './dom.js';
import {call} from './api.js';
import {fromBase64, fromText, hex, read, show, toBase64, toText} from './bytes.js';
import {ask, field, problem, say, waiting} from './dialog.js';
import {mayDiscard} from './draft.js';
import {compact, faultIn, indent, isJson, unindent} from './json.js';
import {difference} from './diff.js';
import {changeView} from './history.js';
import {addressOf} from './tree.js';
import {formOf} from './value.js';

/**
 * Writes a value if the key still is as it was.
 *
 * @param {?Object} base the row that the writer has seen, or null if there was none
 * @returns {Promise<{done: boolean, row: ?Object}>} the present row if it is another one
 */
async function write(key, value, base, lease) {
    const compare =
        base === null ? {target: 'VERSION', version: '0'} : {target: 'MOD', mod_revision: base.mod_revision};
    const answer = await call('kv/txn', {
        compare: [{key: toBase64(key), result: 'EQUAL', ...compare}],
        // A put without this would take the key away from its lease.
        success: [
            {request_put: {key: toBase64(key), value: toBase64(value), ...(base ? {ignore_lease: true} : {lease})}},
        ],
        failure: [{request_range: {key: toBase64(key)}}],
    });
    return {done: answer.succeeded ?? false, row: answer.responses[0].response_range?.kvs?.[0] ?? null};
}

const LINE_END = /\r\n?|\n/g;

/** How a value is typed: as text, or as digits if it is none. */
class Typed {
    constructor(value) {
        this.bytes = ['hex', 'tree'].includes(formOf(value));
        const text = toText(value);
        this.json = !this.bytes && isJson(text);
        this.oneLine = this.json && compact(text) === text;
        const shown = this.bytes ? Array.from(value, hex).join(' ') : this.oneLine ? indent(text) : text;
        // A text area has line feeds only.
        this.text = shown.replace(LINE_END, '\n');
        this.lineEnds = shown.match(LINE_END) ?? [];
    }

    /** @throws {Error} if the text cannot be such a value */
    valueOf(text) {
        if (this.bytes) {
            const digits = text.replace(/\s/g, '');
            if (!/^(?:[0-9a-f]{2})*$/i.test(digits)) {
                throw new Error('Write each byte as two hexadecimal digits, such as 0a ff.');
            }
            return digits.replace(/../g, pair => String.fromCharCode(parseInt(pair, 16)));
        }
        if (this.oneLine && faultIn(text) === null) {
            return fromText(compact(text));
        }
        return fromText(this.oneLine && this.isMostlyKept(text) ? unindent(text) : this.withLineEnds(text));
    }

    /** Whether most lines are still the editor's. Otherwise the layout is the user's own. */
    isMostlyKept(text) {
        return 2 * difference(this.text, text).filter(({kind}) => kind === 'same').length > text.split('\n').length;
    }

    /** A line keeps its end, or gets that of the line that it replaces or follows. */
    withLineEnds(text) {
        const parts = [];
        let passed = 0;
        let replaced = 0;
        let end = this.lineEnds[0] ?? '\n';
        for (const {kind, line} of difference(this.text, text)) {
            if (kind === 'same') {
                replaced = passed;
            }
            if (kind !== 'added') {
                passed++;
            }
            if (kind !== 'removed') {
                end = replaced < passed ? (this.lineEnds[replaced++] ?? end) : end;
                parts.push(line, end);
            }
        }
        return parts.slice(0, -1).join('');
    }
}

/** An editor in place of the value. @param {function} end called when it is to go */
export function editor(key, row, end) {
    const typed = new Typed(fromBase64(row.value));
    const area = element('textarea.draft', {
        'aria-label': 'Value',
        spellcheck: 'false',
        rows: Math.min(30, typed.text.split('\n').length + 2),
        keydown: event => {
            if (event.key === 'Enter' && (event.ctrlKey || event.metaKey)) {
                save(row);
            } else if (event.key === 'Escape' && !event.isComposing) {
                event.preventDefault(); // It would also close the question.
                cancel();
            }
        },
    });
    area.defaultValue = typed.text;
    const trouble = element('div', {'aria-live': 'assertive'});
    const node = element(
        'div.editor',
        {},
        element(
            'div.tools',
            {},
            element(
                'span.quiet',
                {},
                typed.bytes ? 'Bytes as hexadecimal digits' : typed.oneLine ? 'JSON, stored on one line' : '',
            ),
            element('span.space'),
            button('Cancel', cancel),
            button('Save', () => save(row), 'main'),
        ),
        trouble,
        area,
    );

    async function cancel() {
        !area.readOnly && (await mayDiscard(node)) && end();
    }

    /** A request that was sent cannot be cancelled, and text that is typed meanwhile would be lost. */
    function setSaving(isSaving) {
        area.readOnly = isSaving;
        node.querySelectorAll('button').forEach(one => (one.disabled = isSaving));
    }

    async function save(base, asText = false) {
        if (area.readOnly) {
            return;
        }
        const fault = typed.json && !asText && faultIn(area.value);
        if (fault) {
            replace(trouble, problem(new Error(`The value is no longer valid JSON: ${fault}`)));
            trouble.firstChild.append(button('Save as text', () => save(base, true)));
            return;
        }
        replace(trouble, waiting());
        setSaving(true);
        try {
            const value = typed.valueOf(area.value);
            const {done, row: now} = await write(key, value, base);
            if (done) {
                say('Saved.');
                node.isConnected && end();
            } else {
                replace(
                    trouble,
                    conflict(value, now, () => save(now, asText), end),
                );
            }
        } catch (error) {
            replace(trouble, problem(error));
        }
        setSaving(false);
    }
    return node;
}

/** Says what happened to a key that is being edited, and leaves the choice to the writer. */
function conflict(mine, row, overwrite, discard) {
    if (row === null) {
        return element(
            'div.conflict',
            {role: 'alert'},
            element('strong', {}, 'This key was deleted while you edited it.'),
            element(
                'div.tools',
                {},
                button('Create it again with my text', overwrite),
                button('Discard my text', discard),
            ),
        );
    }
    return element(
        'div.conflict',
        {role: 'alert'},
        element('strong', {}, `This key was changed in revision ${row.mod_revision} while you edited it.`),
        element('p', {}, 'Nothing has been saved. Your text would make these changes:'),
        changeView(mine, fromBase64(row.value)),
        element('div.tools', {}, button('Overwrite with my text', overwrite), button('Discard my text', discard)),
    );
}

/**
 * Asks for a new key, creates it and goes to its page.
 *
 * @param {string} near a key in whose folder it probably comes
 * @param {string} name the whole name, if that is known
 * @returns {Promise<boolean>} whether it was created
 */
export async function createKey(near, name = near.replace(/[^/]*$/, '')) {
    const keyInput = element('input.draft', {required: true, autocomplete: 'off', spellcheck: 'false', value: show(name)});
    const value = element('textarea.draft', {rows: 8, spellcheck: 'false'});
    const seconds = element('input', {type: 'number', min: 1, step: 1, placeholder: 'never'});
    let key = null;
    const done = await ask({
        title: 'New key',
        action: 'Create',
        wide: true,
        mayCancel: mayDiscard,
        fields: [
            field('Key', keyInput, 'Write non-printable bytes as \\x00, and a backslash as \\\\'),
            field('Value', value),
            field('TTL in seconds', seconds),
        ],
        run: async () => {
            key = read(keyInput.value);
            const lease = seconds.value ? (await call('lease/grant', {TTL: seconds.value})).ID : undefined;
            let created = false;
            try {
                created = (await write(key, fromText(value.value), null, lease)).done;
            } finally {
                if (lease && !created) {
                    await call('lease/revoke', {ID: lease});
                }
            }
            if (!created) {
                throw new Error('This key already exists. Open it to change it.');
            }
        },
    });
    if (done) {
        location.hash = addressOf(key);
    }
    return done;
}
