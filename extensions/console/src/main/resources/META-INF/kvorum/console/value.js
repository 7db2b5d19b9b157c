/** Shows values as what they are: text, JSON, YAML, a Kubernetes object or bytes. */
import {button, element, replace} from './dom.js';
import {hex, toText} from './bytes.js';
import {say} from './dialog.js';
import {indent, isJson, pieces, toYaml} from './json.js';
import {decode, encryptionOf, envelopeOf, toJson} from './kubernetes.js';
import {outline} from './outline.js';

/** More characters than this are shown on request only, and without colours. */
const SHOWN_MAX = 200_000;

/** Bytes that are shown at first in hexadecimal digits: each takes four characters. */
const HEX_MAX = 4096;

/** The escape sequences that set a terminal's colours. */
const COLOUR = /\x1b\[[\d;]*[mK]/g;

export const FORMS = {tree: 'Tree', text: 'Text', json: 'JSON', yaml: 'YAML', hex: 'Hex'};

/** @returns {string} the form that fits best */
export function formOf(bytes) {
    if (envelopeOf(bytes)) {
        return 'tree';
    }
    const text = toText(bytes);
    // eslint-disable-next-line no-control-regex
    if (text === null || encryptionOf(bytes) || /[\x00-\x08\x0b\x0e-\x1f]/.test(text.replace(COLOUR, ''))) {
        return 'hex';
    }
    if (isJson(text)) {
        return 'json';
    }
    return /^(?:- )?["\w./-]+:(?: |$)/m.test(text) && text.trim().includes('\n') ? 'yaml' : 'text';
}

/** The forms that a value has; others say nothing about it. */
export function formsOf(bytes) {
    if (envelopeOf(bytes)) {
        return {tree: FORMS.tree, yaml: FORMS.yaml, hex: FORMS.hex};
    }
    const text = toText(bytes);
    const forms = {text: text !== null, json: text !== null && isJson(text), yaml: text !== null, hex: true};
    return Object.fromEntries(Object.entries(FORMS).filter(([form]) => forms[form]));
}

/** A value as a text in one of its forms; two of them can be compared line by line. */
export function written(bytes, form) {
    if (form === 'hex') {
        return dump(bytes);
    }
    const object = decode(bytes);
    if (object) {
        return toYaml(toJson(object));
    }
    const text = toText(bytes);
    if (text === null) {
        return dump(bytes);
    }
    if (!isJson(text) || form === 'text') {
        return text;
    }
    return form === 'json' ? indent(text) : toYaml(text);
}

/** Copies a whole value in a form. JSON is copied as it is stored, without the indentation that the page adds. */
export async function copy(bytes, form = formOf(bytes)) {
    const text = written(bytes, form === 'json' ? 'text' : form);
    try {
        await navigator.clipboard.writeText(text);
        say('Copied.');
    } catch {
        // Browsers offer navigator.clipboard only to pages with TLS or on this machine.
        const write = event => {
            event.clipboardData.setData('text/plain', text);
            event.preventDefault();
        };
        addEventListener('copy', write);
        say(document.execCommand('copy') ? 'Copied.' : 'Not copied: the browser denies access to the clipboard.');
        removeEventListener('copy', write);
    }
}

/** Sixteen bytes a line, or eight on a narrow screen, with what they are as ASCII. */
export function dump(bytes) {
    const width = matchMedia('(max-width: 760px)').matches ? 8 : 16;
    const lines = [];
    for (let at = 0; at < bytes.length; at += width) {
        const row = bytes.slice(at, at + width);
        const digits = Array.from(row, hex).join(' ');
        lines.push(
            `${at.toString(16).padStart(6, '0')}  ${digits.padEnd(3 * width)} ${row.replace(/[^\x20-\x7e]/g, '·')}`,
        );
    }
    return lines.join('\n');
}

/** @returns {HTMLElement} */
export function valueView(bytes, form) {
    if (form === 'tree') {
        const object = decode(bytes);
        return outline(object, object.get('kind') === 'Secret' ? ['managedFields', 'annotations', 'data'] : ['managedFields']);
    }
    const encryption = encryptionOf(bytes);
    if (!encryption) {
        return textView(bytes, form);
    }
    const notice = `Encrypted by the Kubernetes API server with ${encryption.provider}, key “${encryption.key}”. Read it with kubectl.`;
    return element('div', {}, element('p.news.encrypted', {}, notice), textView(bytes, form));
}

function textView(bytes, form) {
    if (bytes === '') {
        return element('p.quiet', {}, 'The value is empty.');
    }
    const box = element('pre.value', {tabindex: 0, 'aria-label': 'Value'});
    box.classList.toggle('hex', form === 'hex');
    const most = form === 'hex' ? HEX_MAX : SHOWN_MAX;
    const all = form === 'hex' ? null : written(bytes, form);
    const length = all === null ? bytes.length : all.length;
    const part = all === null ? dump(bytes.slice(0, most)) : all.slice(0, most);
    if (length <= most) {
        replace(box, form === 'json' ? colours(pieces(part)) : form === 'yaml' ? colours(yamlPieces(part)) : part);
        return box;
    }
    const more = button(`Show all ${length.toLocaleString('en')} ${all === null ? 'bytes' : 'characters'}`, () => {
        replace(box, all ?? dump(bytes));
        more.remove();
    });
    replace(box, part);
    return element('div', {}, box, more);
}

function colours(parts) {
    return Array.from(parts, ([kind, text]) => (kind ? element('span.' + kind, {}, text) : text));
}

/** Names and comments; the rest of YAML needs no colour. */
function* yamlPieces(text) {
    for (const line of text.split(/(?<=\n)/)) {
        const match = /^(\s*(?:- )*)([^\s#:'"][^:#]*|"[^"]*")(:(?:\s.*)?)$/s.exec(line);
        if (match) {
            yield [null, match[1]];
            yield ['name', match[2]];
            yield [null, match[3]];
        } else {
            yield [/^\s*#/.test(line) ? 'comment' : null, line];
        }
    }
}

export function size(bytes) {
    const units = ['bytes', 'KiB', 'MiB', 'GiB', 'TiB'];
    let amount = Number(bytes);
    let unit = 0;
    while (amount >= 1024 && unit < units.length - 1) {
        amount /= 1024;
        unit++;
    }
    return `${unit && amount < 10 ? amount.toFixed(1) : Math.round(amount)} ${amount === 1 && !unit ? 'byte' : units[unit]}`;
}
