/** The continuous backup, from this member's metrics. Only the leader reads the archive back, so a follower's values are out of date. */
import {element, figure} from './dom.js';
import {duration} from './health.js';
import {total} from './metrics.js';

/** The thresholds of the alerts KvorumArchiveLag and KvorumArchiveNotReadBack. */
const LAG_SECONDS_MAX = 30;
const READ_BACK_SECONDS_MAX = 600;

/**
 * @param series this member's metrics, if it serves them
 * @param leaderLink a part of a sentence that links to the leader's console, if there is a leader
 * @returns {?Element} null without an archive
 */
export function backupView(series, leaderLink) {
    if (!series?.has('kvorum_archive_refused')) {
        return null;
    }
    const value = name => total(series, `kvorum_archive_${name}`);
    const leads = total(series, 'etcd_server_is_leader') === 1;
    const lag = series.get('kvorum_exporter_lag_seconds')?.find(one => one.labels.includes('"archive"'))?.value ?? 0;
    const problems = [
        ...(leads ? leaderProblems(value) : []),
        value('missing') > 0 && 'This member cannot see the archive. Check that --archive is the same storage on all members.',
        lag > LAG_SECONDS_MAX && `Changes have been waiting for more than ${LAG_SECONDS_MAX} s to be archived. Read the leader's log.`,
    ];
    return element(
        'section.backup',
        {},
        element('h2', {}, 'Backup'),
        leads
            ? figures(value, lag)
            : element('p.quiet', {}, 'Only the leader knows what is restorable', leaderLink && [': open ', leaderLink], '.'),
        problems.filter(Boolean).map(text => element('p.problem', {}, text)),
    );
}

function leaderProblems(value) {
    const count = value('problems');
    return [
        value('refused') > 0 && 'The leader refuses to write to the archive, so nothing is backed up. Its log has the reason and the remedy.',
        count > 0 && `The archive has ${count} ${count === 1 ? 'problem' : 'problems'}, such as a gap or a damaged object. Run kvorumutl archive list.`,
        value('restorable_revision') > 0 &&
            value('read_back_age_seconds') > READ_BACK_SECONDS_MAX &&
            `The newest archived state has not been read back for more than ${duration(READ_BACK_SECONDS_MAX)}. Read the leader's log.`,
    ];
}

function figures(value, lag) {
    const revision = value('restorable_revision');
    // A state has no time before its first command.
    const seconds = value('restorable_timestamp_seconds');
    const time = seconds > 0 ? new Date(1000 * seconds).toISOString().replace(/T(.*)\..*/, ' $1 UTC') : 'The initial state';
    return element(
        'dl.figures',
        {},
        revision > 0
            ? figure('Restorable up to', time, `revision ${revision.toLocaleString('en')}, read back by the leader`)
            : figure('Restorable up to', 'Unknown', 'the leader has not read the archive back'),
        figure('Upload lag', duration(Math.round(lag)), 'age of the oldest change that is not archived'),
    );
}
