/** The state of the cluster. The server decides it, so that kvorumctl top shows the same. */
import {element} from './dom.js';
import {size} from './value.js';

const STATES = {
    HEALTHY: ['Healthy', 'good'],
    HEALING: ['Healing', 'busy'],
    DEGRADED: ['Degraded', 'warning'],
    NO_QUORUM: ['No quorum', 'bad'],
    NO_LEADER: ['No leader', 'bad'],
    STANDBY: ['Standby', 'busy'],
};

const CONDITIONS = {
    OK: ['OK', 'good'],
    UNREACHABLE: ['Not reachable', 'bad'],
    NOT_STARTED: ['Not started', 'warning'],
    CATCHING_UP: ['Catching up', 'busy'],
    AWAITING_PROMOTION: ['Awaiting promotion', 'busy'],
    BEING_REPLACED: ['Being replaced', 'busy'],
    CORRUPT: ['Corrupt', 'bad'],
};

const UNKNOWN = ['Unknown', 'warning'];

/** @param health a ClusterHealthResponse */
export function healthView(health) {
    const [title, tone] = STATES[health.state] ?? UNKNOWN;
    return element(
        `div.health.${tone}`,
        {},
        element('h2', {}, title),
        element('p', {}, health.summary),
        (health.members ?? []).filter(one => one.snapshot || one.entries_behind).map(progressView),
    );
}

/** @param one a MemberHealth */
export function conditionView(one) {
    const [title, tone] = CONDITIONS[one.condition] ?? UNKNOWN;
    return element(`span.condition.${tone}`, {}, title);
}

function progressView({member, snapshot, entries_behind: behind}) {
    const name = element('strong', {}, member.name || BigInt(member.ID).toString(16));
    if (!snapshot?.total_bytes) {
        const text = snapshot ? 'the leader is preparing a snapshot' : `${Number(behind).toLocaleString('en')} entries behind`;
        return element('p', {}, name, `: ${text}`);
    }
    const {bytes = 0, total_bytes: total, seconds_left: left} = snapshot;
    return element(
        'div',
        {},
        element('p', {}, name, `: ${size(bytes)} of ${size(total)}`, left && `, about ${duration(Number(left))} left`),
        element('meter', {min: 0, max: total, value: bytes, 'aria-label': 'Snapshot transfer'}),
    );
}

export const duration = seconds => (seconds < 120 ? `${seconds} s` : `${Math.round(seconds / 60)} min`);
