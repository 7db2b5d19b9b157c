/** Leases, the time that they have left, and the keys that go with them. */
import {button, element, empty, patch, reconcile, replace, table} from './dom.js';
import {call} from './api.js';
import {fromBase64, show} from './bytes.js';
import {ask, problem, say} from './dialog.js';
import {loader} from './live.js';
import {addressOf} from './tree.js';

/** Leases that are asked for at once: each answer has all keys of its lease. */
const PAGE = 25;
const KEYS_SHOWN = 4;
const TITLES = ['Lease', 'Time left', 'Granted', 'Keys', ''];

const describe = ID => call('lease/timetolive', {ID, keys: true});

/** As etcdctl writes it. */
const name = id => BigInt.asUintN(64, BigInt(id)).toString(16).padStart(16, '0');

export const leaseLink = id => element('a', {href: '#/leases/' + name(id)}, name(id));

/** @param {?string} wanted the hexadecimal ID of the only lease to show. Any other text is searched for */
export function leasesPage(wanted) {
    const chosen = /^[0-9a-f]{1,16}$/i.test(wanted ?? '') ? String(BigInt.asIntN(64, BigInt('0x' + wanted))) : null;
    const input = element('input', {
        type: 'search',
        value: chosen ? null : wanted,
        placeholder: 'Find leases by ID',
        'aria-label': 'Find leases',
        autocomplete: 'off',
        spellcheck: 'false',
        'data-shortcut': '/',
        input: () => refresh(),
    });
    const trouble = element('div');
    const refusal = element('div');
    const list = table(TITLES, []);
    const none = empty('No leases', 'A key that is attached to a lease is deleted when the lease expires.');
    const total = element('span.quiet', {}, chosen && element('a', {href: '#/leases'}, 'All leases'));
    const more = button('Show more', () => {
        shown += PAGE;
        refresh();
    });
    const foot = element('div.tools', {}, total, more);
    const tools = !chosen && element('div.tools', {}, input);
    const node = element('div.page', {}, element('h1', {}, 'Leases'), tools, trouble, refusal, none, list, foot);
    none.hidden = list.hidden = foot.hidden = true;
    let shown = PAGE;
    /** The leases whose keys are all shown, by ID. */
    const expanded = new Set();

    const refresh = loader(trouble, async () => {
        const all = chosen ? [chosen] : ((await call('lease/leases')).leases ?? []).map(lease => lease.ID);
        const text = input.value.trim().toLowerCase();
        const ids = all.filter(id => name(id).includes(text));
        // A fixed order, so that a renewal does not move rows under the pointer.
        const first = ids.sort().slice(0, shown);
        const leases = [];
        while (first.length) {
            leases.push(...(await Promise.all(first.splice(0, PAGE).map(describe))));
        }
        reconcile(
            list.tBodies[0],
            leases.map(lease => ({...lease, id: [lease.ID, lease.grantedTTL, lease.keys?.sort()].join()})),
            lease => table(TITLES, [cells(lease)]).tBodies[0].rows[0],
            (row, lease) => patch(row.cells[1], left(lease)),
        );
        none.hidden = all.length > 0;
        list.hidden = foot.hidden = !none.hidden;
        more.hidden = ids.length <= shown;
        const count = `${all.length.toLocaleString('en')} ${all.length === 1 ? 'lease' : 'leases'}`;
        chosen || patch(total, text ? `${ids.length.toLocaleString('en')} of ${count}` : count);
    });

    function cells(lease) {
        const keys = (lease.keys ?? []).map(fromBase64).sort();
        const links = list => list.map(key => element('a.line', {href: addressOf(key)}, show(key)));
        const shown = element('div', {}, links(expanded.has(lease.ID) ? keys : keys.slice(0, KEYS_SHOWN)));
        if (keys.length > shown.childElementCount) {
            shown.append(
                button(
                    `and ${(keys.length - KEYS_SHOWN).toLocaleString('en')} more`,
                    () => {
                        expanded.add(lease.ID);
                        replace(shown, links(keys));
                    },
                    'link',
                ),
            );
        }
        return [
            element('code', {}, leaseLink(lease.ID)),
            null, // The time left, which each refresh fills in
            lease.grantedTTL ? duration(Number(lease.grantedTTL)) : '',
            keys.length ? shown : element('span.quiet', {}, 'none'),
            lease.TTL === '-1' ? '' : button('Revoke', () => revoke(lease.ID).catch(error => replace(refusal, problem(error)))),
        ];
    }

    /** No request revokes a lease on a condition, so its keys are read before the question and again after it. */
    async function revoke(ID) {
        replace(refusal);
        const counted = new Set((await describe(ID)).keys);
        const count = counted.size === 1 ? 'Its key is' : `Its ${counted.size.toLocaleString('en')} keys are`;
        const done = await ask({
            title: `Revoke lease ${name(ID)}?`,
            action: 'Revoke',
            danger: true,
            text: counted.size ? `${count} deleted with it.` : 'It has no keys.',
            run: async () => {
                if ((await describe(ID)).keys?.some(key => !counted.has(key))) {
                    throw new Error('Keys were attached after the count, so the lease was not revoked. Cancel and review it.');
                }
                await call('lease/revoke', {ID});
            },
        });
        done && say('Revoked.');
        refresh();
    }

    refresh();
    return {node, refresh};
}

const left = ({TTL = 0, grantedTTL = 1}) =>
    element(
        'div.left',
        {},
        element('span.number', {}, TTL === '-1' ? 'ended' : duration(Math.max(0, TTL))),
        element('meter', {min: 0, max: grantedTTL, value: TTL, 'aria-hidden': 'true'}),
    );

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
