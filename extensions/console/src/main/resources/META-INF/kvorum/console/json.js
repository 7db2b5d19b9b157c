/** JSON as it is written: numbers of 64 bits and the order of fields stay, which JSON.parse alone would not keep. */

const TOKEN = /"[^"\\]*(?:\\.[^"\\]*)*"|[{}[\],:]|[^\s{}[\],:"]+/g;

/** @returns {boolean} whether a text is an object or a list in JSON */
export function isJson(text) {
    return /^\s*[{[]/.test(text) && faultIn(text) === null;
}

/** @returns {?string} what is wrong, or null */
export function faultIn(text) {
    try {
        JSON.parse(text);
        return null;
    } catch (fault) {
        return fault.message;
    }
}

/** Puts each field on a line of its own. */
export function indent(json) {
    const tokens = json.match(TOKEN) ?? [];
    const parts = [];
    let depth = 0;
    const line = () => '\n' + '  '.repeat(depth);
    tokens.forEach((token, index) => {
        if (token === '{' || token === '[') {
            depth++;
            parts.push(token, isEnd(tokens[index + 1]) ? '' : line());
        } else if (isEnd(token)) {
            depth--;
            parts.push(tokens[index - 1] === '{' || tokens[index - 1] === '[' ? '' : line(), token);
        } else if (token === ',') {
            parts.push(',', line());
        } else {
            parts.push(token === ':' ? ': ' : token);
        }
    });
    return parts.join('');
}

const isEnd = token => token === '}' || token === ']';

/** Puts everything on one line, without blanks. */
export const compact = json => (json.match(TOKEN) ?? []).join('');

/** A string and the space after its colon; a comment and the next line's indentation; or a line break where JSON has one. */
const LAYOUT = /("[^"\\\n]*(?:\\.[^"\\\n]*)*":?)(?:(?<=:) )?|((?:\/\/|#).*\n?) *|(?<=[{[,])\n *|\n *(?=[}\]])/g;

/** Removes the white space that {@link indent} adds from a text that need not be valid. A comment keeps the line break that ends it. */
export const unindent = text => text.replace(LAYOUT, '$1$2');

/** The same data as YAML, for reading. */
export function toYaml(json) {
    const tokens = json.match(TOKEN) ?? [];
    let next = 0;

    function value(margin) {
        const token = tokens[next++];
        if (token === '{') {
            return block(margin, '}', () => {
                const name = scalar(tokens[next++], null);
                next++; // the colon
                const inner = tokens[next] === '[' ? margin : margin + '  ';
                return name + ':' + value(inner);
            });
        }
        if (token === '[') {
            return block(margin, ']', () => '-' + value(margin + '  ').replace(/^\n\s*/, ' '));
        }
        return ' ' + scalar(token, margin);
    }

    function block(margin, end, entry) {
        if (tokens[next] === end) {
            next++;
            return end === '}' ? ' {}' : ' []';
        }
        const lines = [];
        do {
            lines.push('\n' + margin + entry());
        } while (tokens[next++] === ',');
        return lines.join('');
    }

    return value('').trimStart();
}

/** Texts that YAML would take for something else keep their quotes; so do all with odd characters. */
function scalar(token, margin) {
    if (!token.startsWith('"')) {
        return token;
    }
    const text = JSON.parse(token);
    const block =
        margin !== null &&
        text.includes('\n') &&
        /^\S/.test(text) &&
        !text.endsWith('\n\n') &&
        !/[^\P{C}\n]/u.test(text);
    if (block) {
        const lines = text.replace(/\n$/, '').split('\n');
        return (text.endsWith('\n') ? '|' : '|-') + lines.map(line => '\n' + (line && margin + line)).join('');
    }
    const plain =
        /^[A-Za-z_/][\w./@ -]*$/.test(text) &&
        !/ $/.test(text) &&
        !/^(?:true|false|yes|no|on|off|null|y|n)$/i.test(text);
    // Line ends for YAML, but not for JSON.
    return plain
        ? text
        : token.replace(/[\x85\u2028\u2029]/g, end => '\\u' + end.charCodeAt(0).toString(16).padStart(4, '0'));
}

/** Cuts JSON into pieces with their kinds, for colours. */
export function* pieces(json) {
    const pattern = new RegExp(TOKEN.source, 'g');
    let end = 0;
    for (const match of json.matchAll(pattern)) {
        yield [null, json.slice(end, match.index)];
        end = match.index + match[0].length;
        yield [kind(match[0], json, end), match[0]];
    }
    yield [null, json.slice(end)];
}

function kind(token, json, end) {
    if (token.startsWith('"')) {
        return /^\s*:/.test(json.slice(end, end + 8)) ? 'name' : 'text';
    }
    return /^[{}[\],:]$/.test(token) ? null : 'number';
}
