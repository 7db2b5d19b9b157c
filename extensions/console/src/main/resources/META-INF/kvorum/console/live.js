/** Keeps the open page current, and says when that is not possible. Pages have no polling timers of their own. */
import {button, element, replace} from './dom.js';
import {CallError, Code, noResponse, post, session} from './api.js';
import {problem} from './dialog.js';

const POLL_MILLISECONDS = 2000;

/** A status request that takes longer makes the page outdated. */
const LATE_MILLISECONDS = 3000;

/** A refresh is followed by a pause of this many times its duration, so that a page does not keep a large store busy. */
const PAUSE_FACTOR = 3;
const PAUSE_MAX_MILLISECONDS = 20_000;

/** Each request extends a simple token's life. After this time without input, polling pauses so that the session can expire. */
const IDLE_MILLISECONDS = 300_000;
const PAUSED = new Error('Updates are paused until you use this page again.');

const banner = document.getElementById('outdated');
let followed = null;
let timer;
let turn = 0;
let reported;
let currentAt = null;
let usedAt = performance.now();

/**
 * Follows a page instead of the previous one.
 *
 * @param page may have refresh(changed), which reads its data again and is told whether keys or permissions may have
 * changed; outdated(error), which is told after each poll why the data may be old, or null; and isMonitor, if it is also
 * polled while it is hidden or unattended
 */
export function follow(page) {
    followed = {page, version: followed?.version, refreshAt: 0};
    timer ?? poll();
}

/** Polls now, and then regularly while the page is in use. */
export async function poll() {
    const mine = ++turn;
    clearTimeout(timer);
    const isIdle = session.user !== null && performance.now() - usedAt > IDLE_MILLISECONDS;
    if ((document.hidden || isIdle) && !followed.page.isMonitor) {
        isIdle && report(PAUSED);
        return;
    }
    timer = setTimeout(() => report(noResponse()), LATE_MILLISECONDS);
    const status = await post('maintenance/status', {}).catch(error => error);
    if (mine !== turn) {
        return;
    }
    clearTimeout(timer);
    timer = setTimeout(poll, POLL_MILLISECONDS);
    if (status instanceof Error) {
        report(status);
    } else {
        report(status.leader ? null : new CallError('This member has no leader.', Code.UNAVAILABLE));
        refresh(followed, `${status.header.revision} ${status.raftAppliedIndex} ${session.token}`);
    }
}

async function refresh(target, version) {
    const start = performance.now();
    if (target.busy || start < target.refreshAt) {
        return;
    }
    const changed = version !== target.version;
    Object.assign(target, {version, busy: true});
    try {
        await target.page.refresh?.(changed);
    } finally {
        const end = performance.now();
        target.busy = false;
        // After a login or an outage, the duration says nothing about the store. A monitor is slow when it matters most.
        const pauses = !target.page.isMonitor && target.version?.endsWith(` ${session.token}`);
        target.refreshAt = pauses ? end + Math.min(PAUSE_FACTOR * (end - start), PAUSE_MAX_MILLISECONDS) : 0;
    }
}

function report(error) {
    if (error?.message !== reported) {
        reported = error?.message;
        Object.assign(followed, {version: null, refreshAt: 0});
        document.body.classList.toggle('outdated', error !== null);
        const age = currentAt && element('span', {}, ` This page may be out of date since ${currentAt.toLocaleTimeString()}.`);
        replace(banner, error && problem(error));
        error ?? document.querySelectorAll('.problem.outage').forEach(node => node.remove());
        banner.firstChild?.append(age ?? '', error.wantsLogin ? button('Log in', () => session.login()) : '');
    }
    currentAt = error ? currentAt : new Date();
    followed.page.outdated?.(error);
}

function noteUse() {
    const wasIdle = performance.now() - usedAt > IDLE_MILLISECONDS;
    usedAt = performance.now();
    wasIdle && poll();
}

for (const type of ['pointermove', 'wheel', 'click', 'keydown', 'hashchange']) {
    addEventListener(type, noteUse, {capture: true, passive: true});
}
document.addEventListener('visibilitychange', () => {
    usedAt = performance.now();
    poll();
});

/**
 * Makes a function that runs read after its earlier runs have ended, so that an older response never replaces a newer one.
 *
 * @param {HTMLElement} trouble shows the error of the last run
 */
export function loader(trouble, read) {
    let queue = Promise.resolve();
    let shown;
    const show = error => {
        if (error?.message !== shown) {
            shown = error?.message;
            replace(trouble, error && problem(error, load));
        }
    };
    const load = () => (queue = queue.then(read).then(() => show(null), show));
    return load;
}
