/** A small drawing of how a number went, with the newest one in digits. */
import {drawing, element, patch, replace} from './dom.js';

const WIDTH = 240;
const HEIGHT = 44;

export class Plot {
    /** @param {function(number): string} write how a value is written */
    constructor(title, write, length) {
        this.title = title;
        this.write = write;
        this.length = length;
        this.values = [];
        this.number = element('strong');
        this.most = element('small');
        this.picture = drawing('svg', {
            viewBox: `0 0 ${WIDTH} ${HEIGHT}`,
            preserveAspectRatio: 'none',
            'aria-hidden': 'true',
        });
        this.node = element('figure', {}, element('figcaption', {}, title), this.number, this.picture, this.most);
        this.draw();
    }

    /** @param {?number} value null if there was nothing to measure */
    add(value) {
        this.values = [...this.values, value].slice(-this.length);
        this.draw();
    }

    draw() {
        const last = this.values.at(-1) ?? null;
        const top = Math.max(...this.values.map(value => value ?? 0), 0);
        patch(this.number, last === null ? '–' : this.write(last));
        patch(this.most, top ? `max ${this.write(top)}` : '');
        const places = Math.max(Math.min(this.length, 30), this.values.length);
        const step = WIDTH / (places - 1);
        const start = places - this.values.length;
        const lines = [[]];
        this.values.forEach((value, index) => {
            if (value === null) {
                lines.push([]);
            } else {
                lines.at(-1).push([(start + index) * step, HEIGHT - 2 - (top ? value / top : 0) * (HEIGHT - 4)]);
            }
        });
        replace(
            this.picture,
            lines
                .filter(points => points.length)
                .map(points => {
                    // A single value is a dot: a line of no length with round ends.
                    const all = points.length === 1 ? [points[0], points[0]] : points;
                    return drawing('polyline', {
                        points: all.map(([x, y]) => `${x.toFixed(1)},${y.toFixed(1)}`).join(' '),
                    });
                }),
        );
    }
}
