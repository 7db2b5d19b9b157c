/**
 * Keys and values are bytes. Here they are strings with one character for each byte: these compare, slice and add up as the
 * server's do, and base64 is one call.
 */

const DECODER = new TextDecoder('utf-8', {fatal: true, ignoreBOM: true});
const ENCODER = new TextEncoder();

/** Invisible characters, and those that change where others appear. */
const HIDDEN = /[\p{Cc}\p{Cf}\p{Zl}\p{Zp}\p{Cn}\p{Co}]/u;

/** Readable ASCII, one character of UTF-8, or a single byte. */
const PIECE = /[\x20-\x7e]+|[\xc2-\xdf][\x80-\xbf]|[\xe0-\xef][\x80-\xbf]{2}|[\xf0-\xf4][\x80-\xbf]{3}|[^]/g;

export const fromBase64 = (text = '') => atob(text);
export const toBase64 = bytes => btoa(bytes);

/** @returns {string} the bytes of a text in UTF-8 */
export function fromText(text) {
    const bytes = ENCODER.encode(text);
    let result = '';
    for (let start = 0; start < bytes.length; start += 8192) {
        result += String.fromCharCode(...bytes.subarray(start, start + 8192));
    }
    return result;
}

/** @returns {?string} the text, or null if the bytes are not UTF-8 */
export function toText(bytes) {
    const array = new Uint8Array(bytes.length);
    for (let index = 0; index < bytes.length; index++) {
        array[index] = bytes.charCodeAt(index);
    }
    try {
        return DECODER.decode(array);
    } catch {
        return null;
    }
}

const escaped = bytes => Array.from(bytes, byte => '\\x' + hex(byte)).join('');

export const hex = byte => byte.charCodeAt(0).toString(16).padStart(2, '0');

/** A key for people: bytes that cannot be read are written \xff, and a backslash twice. */
export function show(key) {
    return key.replace(PIECE, piece => {
        const text = toText(piece);
        return text === null || HIDDEN.test(text) ? escaped(piece) : text.replaceAll('\\', '\\\\');
    });
}

/** The key that {@link show} has shown, or that was typed. */
export function read(text) {
    return fromText(text).replace(/\\x([0-9a-fA-F]{2})|\\\\/g, (escape, digits) =>
        digits ? String.fromCharCode(parseInt(digits, 16)) : '\\',
    );
}

/** The first key behind all those that begin with a prefix; "\0" means that there is none. */
export function endOf(prefix) {
    const end = prefix.replace(/\xff+$/, '');
    return end ? end.slice(0, -1) + String.fromCharCode(end.charCodeAt(end.length - 1) + 1) : '\0';
}

/** The fields of a request for all keys with a prefix. */
export function rangeOf(prefix) {
    return {key: toBase64(prefix || '\0'), range_end: toBase64(endOf(prefix))};
}

/** Whether a range of the API, which may be a single key, has a key in it. */
export function contains(from, to, key) {
    return to ? key >= from && (to === '\0' || key < to) : key === from;
}
