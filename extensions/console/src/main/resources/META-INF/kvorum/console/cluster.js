/** The cluster as this member sees it, and what may be done with it. */
import {button, element, figure, patch, table} from './dom.js';
import {call, get} from './api.js';
import {compact, defragment, disarm, moveLeader} from './actions.js';
import {backupView} from './backup.js';
import {problem} from './dialog.js';
import {conditionView, healthView} from './health.js';
import {loader} from './live.js';
import {parse, quantile, total} from './metrics.js';
import {Plot} from './plot.js';
import {size} from './value.js';

/** Readings that the plots show: ten minutes. */
const READINGS = 300;

/** A member that resumes after a pause reports no quorum or no leader until it has reconnected. Such a state must last this long. */
const RECONNECT_MILLISECONDS = 1500;

const ALARMS = {
    NOSPACE: 'The database has reached its quota, so writes are rejected. Compact, defragment, then disarm.',
    CORRUPT: 'Members have different data. Read docs/recovery.md before you disarm the alarm.',
};

const milliseconds = value => `${value < 10 ? value.toFixed(1) : Math.round(value)} ms`;
const perSecond = value => `${value < 10 ? Number(value.toFixed(1)) : Math.round(value).toLocaleString('en')}/s`;
const hexId = id => BigInt(id).toString(16);

/** The plots stay while other pages are looked at. */
const PLOTS = [
    [new Plot('Writes', perSecond, READINGS), rate('etcd_server_proposals_committed_total')],
    [new Plot('Reads', perSecond, READINGS), rate('etcd_mvcc_range_total')],
    [
        new Plot('Write, 99th percentile', milliseconds, READINGS),
        slowest('etcd_server_request_duration_seconds', /type="(?:Put|Txn|DeleteRange)"/),
    ],
    [new Plot('Read, 99th percentile', milliseconds, READINGS), slowest('etcd_server_range_duration_seconds')],
    [new Plot('Log sync, 99th percentile', milliseconds, READINGS), slowest('etcd_disk_wal_fsync_duration_seconds')],
    [new Plot('Round trip to members', milliseconds, READINGS), slowest('etcd_network_peer_round_trip_time_seconds')],
];

function rate(name) {
    return (before, now, seconds) => Math.max(0, total(now, name) - total(before, name)) / seconds;
}

function slowest(name, labels) {
    return (before, now) => quantile(before, now, name, 0.99, labels);
}

/** The alarms that a status lists among its errors. The Alarm call would add a log entry, and so count as a write. */
function alarmsIn(status) {
    return (status.errors ?? [])
        .map(error => /^memberID:(\d+) alarm:(\w+)/.exec(error))
        .filter(Boolean)
        .map(([, memberID, alarm]) => ({memberID, alarm}));
}

export function clusterPage() {
    const trouble = element('div');
    const elsewhere = element('div');
    const state = element('div');
    const facts = element('div');
    const alarms = element('div');
    const members = element('div');
    const backup = element('div');
    const plots = element(
        'div.plots',
        {},
        PLOTS.map(([plot]) => plot.node),
    );
    const latencies = element('section', {}, element('h2', {}, 'This member'), plots);
    const parts = [alarms, facts, members, backup, latencies];
    const node = element('div.page', {}, element('h1', {}, 'Cluster'), trouble, elsewhere, state, parts);
    let last = null;
    /** Since when the member reports no quorum or no leader, or null. The first response is shown in any case. */
    let cutOffAt = -Infinity;
    let others = [];
    let kvorumVersion = null;

    /** @returns {Promise<boolean>} whether the page now shows the current state */
    async function read() {
        const [status, health] = await Promise.all([call('maintenance/status'), call('kvorum/cluster/health')]);
        cutOffAt = ['NO_QUORUM', 'NO_LEADER'].includes(health.state) ? (cutOffAt ?? performance.now()) : null;
        if (cutOffAt !== null && performance.now() - cutOffAt < RECONNECT_MILLISECONDS) {
            return false;
        }
        patch(state, healthView(health));
        const conditions = (health.members ?? [])
            .map(({member, condition}) => ({name: '', ...member, condition}))
            .sort((one, other) => one.name.localeCompare(other.name, 'en', {numeric: true}));
        draw(status, conditions, alarmsIn(status));
        const leader = others.find(member => member.ID === status.leader);
        patch(backup, backupView(last?.series, leader && consolesOf([leader])));
        return true;
    }

    async function measure() {
        const answer = await get('metrics');
        latencies.hidden = !answer.ok;
        if (!answer.ok) {
            last = null;
            return;
        }
        const series = parse(await answer.text());
        kvorumVersion = /server_version="([^"]*)"/.exec(series.get('kvorum_server_version')?.[0].labels)?.[1] ?? null;
        const time = performance.now();
        if (last) {
            PLOTS.forEach(([plot, value]) => plot.add(value(last.series, series, (time - last.time) / 1000)));
        }
        last = {series, time};
    }

    const refresh = loader(trouble, async () => {
        let isCurrent = false;
        try {
            await measure();
            isCurrent = await read();
        } finally {
            // The last known state would be misleading.
            state.hidden = !isCurrent;
            parts.forEach(part => part.classList.toggle('stale', !isCurrent));
        }
    });

    function outdated(error) {
        const hint = error && others.length > 0 ? element('p.quiet', {}, 'Meanwhile, open ', consolesOf(others), '.') : null;
        patch(elsewhere, hint);
    }

    function draw(status, all, raised) {
        const leader = all.find(member => member.ID === status.leader);
        const own = status.header.member_id;
        const leads = status.leader === own;
        const reachable = member => !['UNREACHABLE', 'NOT_STARTED', 'BEING_REPLACED'].includes(member.condition);
        others = all.filter(member => member.ID !== own && reachable(member));
        patch(
            facts,
            element(
                'dl.figures',
                {},
                figure(
                    'Leader',
                    leader?.name || (status.leader ? hexId(status.leader) : 'none'),
                    `term ${status.raftTerm}`,
                ),
                figure(
                    'Revision',
                    BigInt(status.header.revision ?? 0).toLocaleString('en'),
                    `log entry ${BigInt(status.raftIndex ?? 0).toLocaleString('en')}`,
                ),
                figure(
                    'Database',
                    size(status.dbSize ?? 0),
                    `${size(status.dbSizeInUse ?? 0)} in use, quota ${size(status.dbSizeQuota ?? 0)}`,
                    element('meter', {
                        min: 0,
                        max: status.dbSizeQuota,
                        high: 0.8 * status.dbSizeQuota,
                        value: status.dbSizeInUse ?? 0,
                        'aria-label': 'Quota usage',
                    }),
                ),
                figure(kvorumVersion ? 'Kvorum version' : 'API version', kvorumVersion ?? status.version, [
                    kvorumVersion && `API ${status.version}, `,
                    `cluster ${hexId(status.header.cluster_id)}`,
                ]),
            ),
            // Alarms and a missing leader are shown above.
            (status.errors ?? [])
                .filter(error => !/alarm:|etcdserver: no leader/.test(error))
                .map(error => problem(new Error(error))),
        );
        patch(
            alarms,
            raised.map(alarm =>
                element(
                    'p.problem',
                    {role: 'alert'},
                    element('strong', {}, `Alarm ${alarm.alarm}`),
                    ` of ${nameOf(all, alarm.memberID)}. `,
                    ALARMS[alarm.alarm] ?? '',
                    button('Disarm', () => disarm(alarm, nameOf(all, alarm.memberID))),
                ),
            ),
        );
        const voters = all
            .filter(member => member.ID !== own && !member.isLearner)
            .map(member => ({ID: member.ID, name: nameOf(all, member.ID), reachable: reachable(member)}));
        patch(
            members,
            element(
                'section',
                {},
                element(
                    'div.tools',
                    {},
                    element('h2', {}, 'Members'),
                    element('span.space'),
                    leads && voters.length ? button('Move leader', () => moveLeader(voters)) : null,
                    button('Compact', () => compact(status.header.revision)),
                    button('Defragment', () => defragment(nameOf(all, own))),
                ),
                table(
                    ['Name', 'Status', 'Role', 'Client URLs', 'Peer URLs', 'ID'],
                    all.map(member => [
                        element(
                            'span',
                            {},
                            member.name || element('span.quiet', {}, 'no name yet'),
                            member.ID === own && element('small.tag', {}, 'this member'),
                        ),
                        conditionView(member),
                        member.isLearner
                            ? 'Learner'
                            : !reachable(member) || !status.leader
                              ? 'Voter'
                              : member.ID === status.leader
                                ? element('strong', {}, 'Leader')
                                : 'Follower',
                        (member.clientURLs ?? []).map(url =>
                            element('span.line', {}, member.ID === own ? url : consoleOf(url)),
                        ),
                        (member.peerURLs ?? []).map(url => element('span.line', {}, url)),
                        element('code', {}, hexId(member.ID)),
                    ]),
                ),
                all.some(member => member.condition === 'UNREACHABLE') &&
                    element(
                        'p.quiet',
                        {},
                        'Check that the unreachable member is running, and read its log.' +
                            ' If its data is lost or damaged, replace it: docs/recovery.md has the commands.',
                    ),
                !leads && leader && reachable(leader) && element('p.quiet', {}, 'To move the leader, open ', consolesOf([leader]), '.'),
            ),
        );
    }

    refresh();
    return {node, refresh, outdated, isMonitor: true};
}

const nameOf = (members, id) => members.find(member => member.ID === id)?.name || `member ${hexId(id ?? 0)}`;

/** Members write their addresses themselves, so anything could be there. */
function consoleOf(url, text = url) {
    return /^https?:\/\//.test(url)
        ? element('a', {href: url.replace(/\/*$/, '/ui/#/cluster'), rel: 'noreferrer'}, text)
        : text;
}

/** Links as a part of a sentence. */
const consolesOf = members => [
    'the console of ',
    members.map((member, index) => [index > 0 && ' or ', consoleOf(member.clientURLs?.[0] ?? '', member.name)]),
];
