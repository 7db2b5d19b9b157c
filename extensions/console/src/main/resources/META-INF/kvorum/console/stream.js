/** Watches: the changes of a range of keys, as they come. */
import {CallError, Code, authenticated, call, connect} from './api.js';
import {fromBase64, toBase64} from './bytes.js';

/** Intervals of progress requests. A member ignores them while it is still reading history. */
const REPLAY_PROGRESS_MILLISECONDS = 200;
const LIVE_PROGRESS_MILLISECONDS = 1000;

export const behind = revision => (BigInt(revision) + 1n).toString();

export class Watch {
    /**
     * @param {Object} range key and range_end
     * @param {string} from the first revision, or nothing for what comes from now on
     * @param handlers events(list), begun(revision), end(error), and reached(revision) if the end of the history matters
     */
    constructor(range, from, handlers) {
        this.handlers = handlers;
        /** The first revision that has not been delivered, once it is known. */
        this.next = from;
        authenticated(() => this.closed || this.run(range)).catch(error => this.finish(error));
    }

    /** @returns {Promise} rejected when the socket or the watch ends */
    run(range) {
        const {reached} = this.handlers;
        const socket = (this.socket = connect('watch'));
        return new Promise((_, fail) => {
            socket.onopen = () => {
                this.send({create_request: {...range, start_revision: this.next, prev_kv: !reached}});
                const interval = reached ? REPLAY_PROGRESS_MILLISECONDS : LIVE_PROGRESS_MILLISECONDS;
                this.timer = setInterval(() => this.send({progress_request: {}}), interval);
            };
            socket.onmessage = message => this.receive(JSON.parse(message.data), fail);
            socket.onclose = () => fail(new CallError('The connection to this member was lost.', Code.UNAVAILABLE));
        }).finally(() => this.disconnect());
    }

    send(request) {
        // The timer also fires while the member is closing the socket, and the browser would log an error.
        this.socket.readyState === WebSocket.OPEN && this.socket.send(JSON.stringify(request));
    }

    receive({result, error, message, code}, fail) {
        if (!result) {
            fail(new CallError(error?.message ?? message, error?.code ?? code));
        } else if (result.canceled) {
            const reason = new CallError(result.cancel_reason ?? 'revision has been compacted', null);
            reason.compacted = result.compact_revision;
            fail(reason);
        } else if (result.created) {
            this.next ??= behind(result.header.revision);
            this.handlers.begun?.(result.header.revision);
        } else if (result.events) {
            this.next = behind(result.events.at(-1).kv.mod_revision);
            this.handlers.events(result.events.map(change));
        } else if (this.handlers.reached) {
            this.close();
            this.handlers.reached(result.header.revision);
        } else {
            // An idle watch resumes from here, so a compaction of earlier revisions is no gap.
            this.next = behind(result.header.revision);
        }
    }

    finish(error) {
        if (!this.closed) {
            this.close();
            this.handlers.end(error);
        }
    }

    close() {
        this.closed = true;
        this.disconnect();
    }

    disconnect() {
        clearInterval(this.timer);
        this.socket.onclose = this.socket.onmessage = null;
        this.socket.close();
    }
}

/** @returns what happened to a key; value is null if it was deleted */
function change({type, kv, prev_kv: before}) {
    return {
        key: fromBase64(kv.key),
        revision: kv.mod_revision,
        version: kv.version,
        value: type === 'DELETE' ? null : fromBase64(kv.value),
        before: before ? fromBase64(before.value) : null,
    };
}

/**
 * The changes of a key that the store still has, oldest first. The member reads its whole history for that.
 *
 * @param {?string} before the first revision that is left out
 * @param {number} most how many are kept: the newest
 */
export async function changesOf(key, before, most) {
    const isOlder = one => before === null || BigInt(one.revision) < BigInt(before);
    try {
        return await replay(key, '1', isOlder, most);
    } catch (error) {
        if (!error.compacted) {
            throw error;
        }
        // A compaction keeps the value that the key had then, but a watch does not report it.
        const {kvs = []} = await call('kv/range', {key: toBase64(key), revision: error.compacted});
        const kept = kvs.filter(kv => kv.mod_revision !== error.compacted).map(kv => change({kv}));
        return [...kept.filter(isOlder), ...(await replay(key, error.compacted, isOlder, most))].slice(-most);
    }
}

function replay(key, from, isOlder, most) {
    return new Promise((resolve, reject) => {
        let changes = [];
        const watch = new Watch({key: toBase64(key)}, from, {
            events(events) {
                changes = changes.concat(events.filter(isOlder)).slice(-most);
                if (!events.every(isOlder)) {
                    watch.close();
                    resolve(changes);
                }
            },
            reached: () => resolve(changes),
            end: reject,
        });
    });
}
