/** Reads /metrics, and makes rates and latencies of two readings. */

const LINE = /^([a-z_]+)(?:\{(.*)\})? (\S+)$/;

/** @returns {Map<string, {labels: string, value: number}[]>} the series by name */
export function parse(page) {
    const series = new Map();
    for (const line of page.split('\n')) {
        const match = line.startsWith('#') ? null : LINE.exec(line);
        if (match) {
            const [, name, labels = '', value] = match;
            series.get(name)?.push({labels, value: Number(value)}) ??
                series.set(name, [{labels, value: Number(value)}]);
        }
    }
    return series;
}

/** The sum of all series of a name. */
export const total = (series, name) => (series.get(name) ?? []).reduce((sum, one) => sum + one.value, 0);

/**
 * The time, in milliseconds, that a share of what happened between two readings took at most.
 *
 * @param {RegExp} labels of the series that count
 * @returns {?number} null if nothing happened
 */
export function quantile(before, now, name, share, labels = /(?:)/) {
    const buckets = reading => {
        const sums = new Map();
        for (const one of reading.get(`${name}_bucket`) ?? []) {
            const bound = /le="([^"]+)"/.exec(one.labels)[1];
            if (labels.test(one.labels)) {
                sums.set(bound, (sums.get(bound) ?? 0) + one.value);
            }
        }
        return sums;
    };
    const earlier = buckets(before);
    const counts = Array.from(buckets(now), ([bound, count]) => [
        bound === '+Inf' ? Infinity : Number(bound),
        count - (earlier.get(bound) ?? 0),
    ]).sort(([one], [other]) => one - other);
    const all = counts.at(-1)?.[1] ?? 0;
    const at = counts.findIndex(([, count]) => count >= all * share);
    if (all <= 0) {
        return null;
    }
    const [low, below] = counts[at - 1] ?? [0, 0];
    const [high, until] = counts[at];
    return 1000 * (high === Infinity ? low : low + ((high - low) * (all * share - below)) / (until - below));
}
