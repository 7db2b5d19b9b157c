/** Makes elements. Whatever comes from the store goes in as text, never as markup. */

/**
 * @param {string} name such as "div", or "button.quiet" with classes
 * @param {Object} properties attributes; functions become listeners, false and null are left out
 * @param children elements, texts, or lists of them; null is left out
 */
export function element(name, properties = {}, ...children) {
    const [tag, ...classes] = name.split('.');
    return fill(document.createElement(tag), classes, properties, children);
}

/** The same for drawings. */
export function drawing(name, properties = {}, ...children) {
    return fill(document.createElementNS('http://www.w3.org/2000/svg', name), [], properties, children);
}

function fill(node, classes, properties, children) {
    node.classList.add(...classes);
    for (const [name, value] of Object.entries(properties)) {
        if (typeof value === 'function') {
            // A property, so that patch can copy it. Returning false would cancel the event.
            node['on' + name] = event => void value(event);
        } else if (value !== false && value !== null && value !== undefined) {
            node.setAttribute(name, value === true ? '' : value);
        }
    }
    append(node, children);
    return node;
}

const present = children => children.flat(Infinity).filter(child => child !== null && child !== undefined && child !== false);

/** One at a time, because a call takes a limited number of arguments. */
function append(node, children) {
    present(children).forEach(child => node.append(child));
}

/** Replaces all that an element has. */
export function replace(node, ...children) {
    node.replaceChildren();
    append(node, children);
}

/**
 * Like {@link replace}, but changes only what differs, so that the focus, a selection and a click in progress survive. The
 * children must be new, and their only listener may be click.
 */
export function patch(node, ...children) {
    const old = [...node.childNodes];
    const wanted = present(children).map(child => (child instanceof Node ? child : new Text(child)));
    wanted.forEach((child, index) => (old[index] ? patchChild(old[index], child) : node.append(child)));
    old.slice(wanted.length).forEach(child => child.remove());
}

function patchChild(old, wanted) {
    // A control must not turn into another one while it has the focus.
    if (old.nodeName !== wanted.nodeName || (old.matches?.('a, button') && !old.isEqualNode(wanted))) {
        old.replaceWith(wanted);
    } else if (old instanceof Text) {
        old.data === wanted.data || (old.data = wanted.data);
    } else {
        old.getAttributeNames().forEach(name => wanted.hasAttribute(name) || old.removeAttribute(name));
        [...wanted.attributes].forEach(({name, value}) => old.getAttribute(name) === value || old.setAttribute(name, value));
        old.onclick = wanted.onclick;
        patch(old, [...wanted.childNodes]);
    }
}

/**
 * Makes an element's children match a list. The child of an item whose id is unchanged stays, and so keeps the focus.
 *
 * @param create makes the child for a new item
 * @param update is called with each child and its item, which is also the child's property "item"
 */
export function reconcile(parent, items, create, update = () => {}) {
    const ids = new Set(items.map(item => item.id));
    [...parent.children].forEach(child => ids.has(child.item.id) || child.remove());
    const known = new Map(Array.from(parent.children, child => [child.item.id, child]));
    let next = parent.firstChild;
    for (const item of items) {
        const child = Object.assign(known.get(item.id) ?? create(item), {item});
        update(child, item);
        if (child === next) {
            next = next.nextSibling;
        } else {
            parent.insertBefore(child, next);
        }
    }
}

/** @param action may return a promise; the button ignores clicks until it is settled */
export function button(text, action, style = 'plain') {
    let isBusy = false;
    async function click() {
        if (!isBusy) {
            isBusy = true;
            try {
                await action();
            } finally {
                isBusy = false;
            }
        }
    }
    return element('button.' + style, {type: 'button', click}, text);
}

/** An item of a dl.figures. */
export const figure = (title, value, more, extra) =>
    element('div', {}, element('dt', {}, title), element('dd', {}, value), extra, element('small', {}, more));

/** A sentence in place of content, with what can be done. */
export const empty = (title, text, ...actions) =>
    element('div.empty', {}, element('h2', {}, title), text && element('p', {}, text), actions);

/** A table whose cells are given row by row; at small widths each cell says what it is. */
export function table(titles, rows) {
    return element(
        'table',
        {},
        element(
            'thead',
            {},
            element(
                'tr',
                {},
                titles.map(title => element('th', {scope: 'col'}, title)),
            ),
        ),
        element(
            'tbody',
            {},
            rows.map(cells =>
                element(
                    'tr',
                    {},
                    cells.map((cell, column) => element('td', {'data-title': titles[column]}, cell)),
                ),
            ),
        ),
    );
}

/** A choice among a few; calls back with the chosen value. */
export function choice(label, options, chosen, change) {
    const buttons = Object.entries(options).map(([value, text]) => {
        const one = button(
            text,
            () => {
                buttons.forEach(other => other.setAttribute('aria-pressed', String(other === one)));
                change(value);
            },
            'option',
        );
        one.setAttribute('aria-pressed', String(value === chosen));
        return one;
    });
    return element('div.choice', {role: 'group', 'aria-label': label}, buttons);
}
