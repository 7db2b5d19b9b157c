/** Leases, the time that they have left, and the keys that go with them. */
import {button, element, empty, replace, table} from './dom.js';
import {call} from './api.js';
import {fromBase64, show} from './bytes.js';
import {ask, problem, say} from './dialog.js';
import {addressOf} from './tree.js';

/** Leases that are asked for at once: each answer has all keys of its lease. */
const PAGE = 25;
const KEYS_SHOWN = 4;

/** As etcdctl writes it. */
const name = id => BigInt.asUintN(64, BigInt(id)).toString(16);

/** @param {?string} chosen a lease that another page has named */
export function leasesPage(chosen) {
    const body = element('div');
    const node = element(
        'div.page',
        {},
        element(
            'div.tools',
            {},
            element('h1', {}, 'Leases'),
            element('span.space'),
            button('Refresh', () => load()),
        ),
        body,
    );
    const clocks = new Set();
    const timer = setInterval(() => clocks.forEach(tick => tick()), 1000);

    async function load() {
        clocks.clear();
        try {
            const ids = chosen ? [chosen] : ((await call('lease/leases')).leases ?? []).map(lease => lease.ID);
            if (!ids.length) {
                replace(body, empty('No leases', 'A key that is attached to a lease is deleted when the lease expires.'));
                return;
            }
            const rows = table(['Lease', 'Time left', 'Granted', 'Keys', ''], []);
            const foot = element(
                'div.tools',
                {},
                element(
                    'span.quiet',
                    {},
                    chosen
                        ? element('a', {href: '#/leases'}, 'All leases')
                        : `${ids.length.toLocaleString('en')} ${ids.length === 1 ? 'lease' : 'leases'}`,
                ),
            );
            replace(body, rows, foot);
            await page(ids, 0, rows.tBodies[0], foot);
        } catch (error) {
            replace(body, problem(error, load));
        }
    }

    async function page(ids, from, rows, foot) {
        const answers = await Promise.all(
            ids.slice(from, from + PAGE).map(ID => call('lease/timetolive', {ID, keys: true})),
        );
        rows.append(...table(['Lease', 'Time left', 'Granted', 'Keys', ''], answers.map(cells)).tBodies[0].rows);
        if (from + PAGE < ids.length) {
            const more = button('Show more', () => {
                more.remove();
                page(ids, from + PAGE, rows, foot).catch(error => replace(foot, problem(error, load)));
            });
            foot.append(more);
        }
    }

    function cells(lease) {
        const keys = (lease.keys ?? []).map(fromBase64);
        const links = list => list.map(key => element('a.line', {href: addressOf(key)}, show(key)));
        const shown = element('div', {}, links(keys.slice(0, KEYS_SHOWN)));
        if (keys.length > KEYS_SHOWN) {
            shown.append(
                button(
                    `and ${(keys.length - KEYS_SHOWN).toLocaleString('en')} more`,
                    () => replace(shown, links(keys)),
                    'link',
                ),
            );
        }
        return [
            element('code', {}, name(lease.ID)),
            left(lease),
            lease.grantedTTL ? duration(Number(lease.grantedTTL)) : '',
            keys.length ? shown : element('span.quiet', {}, 'none'),
            lease.TTL === '-1' ? '' : button('Revoke', () => revoke(lease, keys)),
        ];
    }

    function left(lease) {
        const end = performance.now() + Number(lease.TTL ?? 0) * 1000;
        const text = element('span.number');
        const bar = element('meter', {min: 0, max: lease.grantedTTL ?? 1, 'aria-hidden': 'true'});
        const tick = () => {
            const seconds = Math.max(0, Math.round((end - performance.now()) / 1000));
            text.textContent = lease.TTL === '-1' ? 'ended' : duration(seconds);
            bar.value = seconds;
        };
        clocks.add(tick);
        tick();
        return element('div.left', {}, text, bar);
    }

    async function revoke(lease, keys) {
        const count = keys.length === 1 ? 'Its key is' : `Its ${keys.length.toLocaleString('en')} keys are`;
        const done = await ask({
            title: `Revoke lease ${name(lease.ID)}?`,
            action: 'Revoke',
            danger: true,
            text: keys.length ? `${count} deleted with it.` : 'It has no keys.',
            run: () => call('lease/revoke', {ID: lease.ID}),
        });
        if (done) {
            say('Revoked.');
            load();
        }
    }

    load();
    return {node, close: () => clearInterval(timer)};
}

/** Such as 1 h 5 min. */
export function duration(seconds) {
    const units = [
        [86400, 'd'],
        [3600, 'h'],
        [60, 'min'],
        [1, 's'],
    ];
    const at = Math.max(
        0,
        units.findIndex(([length]) => seconds >= length),
    );
    const [length, unit] = seconds ? units[at] : [1, 's'];
    const rest = seconds && units[at + 1] ? Math.floor((seconds % length) / units[at + 1][0]) : 0;
    return `${Math.floor(seconds / length)} ${unit}` + (rest ? ` ${rest} ${units[at + 1][1]}` : '');
}
