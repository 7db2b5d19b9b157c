/** Decodes the values that a Kubernetes API server stores: "k8s\0", then a protobuf envelope around the object. */
import {hex, show, toText} from './bytes.js';
import {TYPES, typeOf} from './kubernetes-types.js';

const MAGIC = 'k8s\0';
const DEPTH_MAX = 32;
const FIELDS_MAX = 20_000;

/** Bytes of a binary field that are shown. */
const BINARY_MAX = 32;

const TRUNCATED = '(too large to decode: see Hex)';

/** @returns {?{provider: string, key: string}} how the API server has encrypted a value; null if it has not */
export function encryptionOf(bytes) {
    const match = /^k8s:enc:([\w-]{1,32}:v\d{1,3}):([^:]{0,253}):/.exec(bytes);
    return match && {provider: match[1], key: show(match[2])};
}

/** @returns {?{apiVersion: string, kind: string, raw: string, encoding: string}} null if the value has no valid envelope */
export function envelopeOf(bytes) {
    const envelope = bytes.startsWith(MAGIC) ? fieldsOf(bytes.slice(MAGIC.length)) : null;
    const type = envelope && fieldsOf(bytesAt(envelope, 1));
    const name = number => show(bytesAt(type, number).slice(0, 253));
    return type && bytesAt(type, 2)
        ? {apiVersion: name(1), kind: name(2), raw: bytesAt(envelope, 2), encoding: bytesAt(envelope, 3)}
        : null;
}

/** @returns {?Map} the object as maps, arrays, strings, booleans and BigInts; null if the value has no valid envelope */
export function decode(bytes) {
    const envelope = envelopeOf(bytes);
    if (!envelope) {
        return null;
    }
    const {apiVersion, kind, raw, encoding} = envelope;
    const object = encoding ? binary(raw) : new Decoder().value(raw, typeOf(apiVersion, kind), 0);
    const rest = object instanceof Map ? object : [['raw', object]];
    return new Map([['apiVersion', apiVersion], ['kind', kind], ...rest]);
}

/** What {@link decode} returns, as JSON. */
export function toJson(value) {
    if (value instanceof Map) {
        return `{${Array.from(value, ([name, inner]) => `${JSON.stringify(name)}:${toJson(inner)}`).join()}}`;
    }
    if (Array.isArray(value)) {
        return `[${value.map(toJson).join()}]`;
    }
    return typeof value === 'string' ? JSON.stringify(value) : String(value);
}

/**
 * Splits one level of a message, and stops after one field more than the limit.
 *
 * @returns {?Array<[number, bigint|string]>} numbers and values; null if the bytes are not a message
 */
function fieldsOf(bytes, limit = 16) {
    let at = 0;
    function varint() {
        let value = 0n;
        for (let shift = 0n; shift < 70n && at < bytes.length; shift += 7n) {
            const byte = bytes.charCodeAt(at++);
            value |= BigInt(byte & 0x7f) << shift;
            if (byte < 0x80) {
                return BigInt.asIntN(64, value);
            }
        }
        return null;
    }
    const take = length =>
        length === null || length < 0 || length > bytes.length - at ? null : bytes.slice(at, (at += Number(length)));
    const readers = {0: varint, 1: () => take(8), 2: () => take(varint()), 5: () => take(4)};
    const fields = [];
    while (at < bytes.length && fields.length <= limit) {
        const tag = varint() ?? 0n;
        const value = tag >= 8n && tag < 1n << 32n ? (readers[tag & 7n]?.() ?? null) : null;
        if (value === null) {
            return null;
        }
        fields.push([Number(tag >> 3n), value]);
    }
    return fields;
}

const at = (fields, number, type) => fields.findLast(field => field[0] === number && typeof field[1] === type)?.[1];
const bytesAt = (fields, number) => at(fields, number, 'string') ?? '';
const numberAt = (fields, number) => at(fields, number, 'bigint') ?? 0n;

// eslint-disable-next-line no-control-regex
const text = bytes => (/[\x00-\x08\x0b\x0c\x0e-\x1f]/.test(bytes) ? null : toText(bytes));

const binary = bytes =>
    `(${bytes.length} bytes: ${Array.from(bytes.slice(0, BINARY_MAX), hex).join(' ')}${bytes.length > BINARY_MAX ? ' …' : ''})`;

/** Messages that Kubernetes shows as a single value. */
const SCALARS = {
    wrapped: fields => text(bytesAt(fields, 1)),
    intOrString: fields => (numberAt(fields, 1) ? text(bytesAt(fields, 3)) : numberAt(fields, 2)),
    time(fields) {
        const micros = String(numberAt(fields, 2) / 1000n).padStart(6, '0');
        const time = new Date(Number(numberAt(fields, 1)) * 1000).toJSON();
        return fields.length ? time?.replace('.000', micros === '000000' ? '' : `.${micros}`) : '';
    },
};

/** Decodes one object, within a budget for all its fields. Bytes that do not fit their type are shown as they are. */
class Decoder {
    left = FIELDS_MAX;

    /** @param {string} [type] missing for an unknown field */
    value(raw, type, depth) {
        if (typeof raw === 'bigint') {
            return type === 'bool' ? raw !== 0n : raw;
        }
        if (Object.hasOwn(SCALARS, type)) {
            const fields = fieldsOf(raw);
            return (fields && SCALARS[type](fields)) ?? binary(raw);
        }
        // A message that starts with its field 1 can look like text that starts with a line feed.
        const mayBeMessage = TYPES.has(type) || (!type && (raw[0] === '\n' || text(raw) === null));
        return (mayBeMessage ? this.message(raw, TYPES.get(type), depth + 1) : null) ?? text(raw) ?? binary(raw);
    }

    message(raw, known, depth) {
        if (depth > DEPTH_MAX) {
            return TRUNCATED;
        }
        const fields = fieldsOf(raw, this.left);
        if (!fields) {
            return null;
        }
        const object = new Map();
        for (const [number, value] of fields) {
            if (this.left === 0) {
                return object.set('…', TRUNCATED);
            }
            this.left--;
            this.add(object, known?.get(number) ?? {name: `#${number}`}, value, depth);
        }
        return object;
    }

    add(object, {name, shape, type}, raw, depth) {
        const before = object.get(name);
        if (shape === '{}') {
            const entry = typeof raw === 'string' && fieldsOf(raw);
            const [key, value] = entry ? [show(bytesAt(entry, 1)), bytesAt(entry, 2)] : ['(malformed)', raw];
            object.set(name, (before ?? new Map()).set(key, this.value(value, type, depth)));
            return;
        }
        const value = this.value(raw, type, depth);
        if (Array.isArray(before)) {
            before.push(value);
        } else if (shape === '[]') {
            object.set(name, [value]);
        } else if (!name && value instanceof Map) {
            value.forEach((inner, key) => object.set(key, inner));
        } else if (value !== '') {
            // Kubernetes also writes the strings and times that are not set.
            object.set(name, before === undefined ? value : [before, value]);
        }
    }
}
