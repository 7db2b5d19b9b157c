/** Calls of the JSON gateway, with addresses relative to this page, so that a proxy may put it below any path. */

const BASE = new URL('../', document.baseURI);
const LIMIT_MILLISECONDS = 60_000;

/** Numbers of gRPC's codes. */
export const Code = {
    INVALID: 3,
    DEADLINE: 4,
    NOT_FOUND: 5,
    DENIED: 7,
    EXHAUSTED: 8,
    PRECONDITION: 9,
    UNIMPLEMENTED: 12,
    UNAVAILABLE: 14,
    UNAUTHENTICATED: 16,
};

const STALE_TOKEN = /revision of auth store is old/;
const NO_SESSION = /user name is empty|invalid auth token/;

export class CallError extends Error {
    constructor(message, code) {
        // A cancelled watch quotes its error.
        super(message.replace(/^rpc error: code = \w+ desc = /, ''));
        this.code = code;
        /** Users or roles have changed since the request was sent or, with a JWT, since the login. */
        this.isStale = STALE_TOKEN.test(message);
        this.wantsLogin = this.isStale || code === Code.UNAUTHENTICATED || NO_SESSION.test(message);
        if (this.wantsLogin) {
            this.message = session.user === null ? 'You are not logged in.' : 'Your session has expired.';
        } else if (code === Code.DEADLINE) {
            this.message = 'The request timed out.';
        }
    }

    get denied() {
        return this.code === Code.DENIED;
    }
}

export const noResponse = () => new CallError('This member does not respond.', Code.UNAVAILABLE);

/** Who is logged in. It is forgotten with the page: nothing is written into the browser. */
export const session = {
    user: null,
    token: null,
    /** A random number that marks the user's history entries, or null. It is no secret. */
    id: null,
    /** Counts the users who have left, by logging out or because another has logged in. */
    generation: 0,
    /** Whether the user has cancelled a login and done nothing since. Requests then fail without asking again. */
    declined: false,
    /** Asks for name and password, and tells whether there is a user now. */
    login: async () => false,
    /** Called after a login or logout, with whether a user has left. */
    changed: () => {},
    set(user, token) {
        const hasLeft = this.user !== null && this.user !== user;
        const id = user === null ? null : hasLeft ? Math.random() : (this.id ?? Math.random());
        Object.assign(this, {user, token, id, generation: this.generation + Number(hasLeft)});
        this.changed(hasLeft);
    },
};

/** Makes a request, and repeats it after a login if the server wants one. One user's request never continues as another's. */
export async function authenticated(request) {
    const {generation} = session;
    for (let isFirst = true; ; isFirst = false) {
        const {token} = session;
        const [{status, value, reason}] = await Promise.allSettled([request()]);
        const repeats =
            generation === session.generation &&
            reason?.wantsLogin &&
            (token !== session.token || (isFirst && reason.isStale) || (!session.declined && (await session.login())));
        if (generation !== session.generation) {
            throw new CallError('The user has changed.', null);
        } else if (status === 'fulfilled') {
            return value;
        } else if (!repeats) {
            throw reason;
        }
    }
}

/** @returns {Promise<Object>} the answer; 64-bit numbers in it are texts, as JavaScript's own numbers would round them */
export const call = (path, request = {}) => authenticated(() => post(path, request));

/** One call, whatever comes of it. */
export async function post(path, request) {
    const headers = {'Content-Type': 'application/json'};
    if (session.token && path !== 'auth/authenticate') {
        headers.Authorization = session.token;
    }
    const answer = await get(`v3/${path}`, {method: 'POST', headers, body: JSON.stringify(request)});
    const text = await answer.text();
    let message;
    try {
        message = JSON.parse(text);
    } catch {
        throw new CallError(text.trim() || `The server responded with HTTP ${answer.status}.`, null);
    }
    if (!answer.ok) {
        throw new CallError(message.message ?? message.error ?? `The server responded with HTTP ${answer.status}.`, message.code);
    }
    return message;
}

/** Any page of this server. */
export async function get(path, options = {}) {
    try {
        return await fetch(new URL(path, BASE), {signal: AbortSignal.timeout(LIMIT_MILLISECONDS), ...options});
    } catch {
        throw noResponse();
    }
}

/** A WebSocket to a call that goes on, such as watch. */
export function connect(path) {
    const address = new URL(`v3/${path}`, BASE);
    address.protocol = address.protocol === 'https:' ? 'wss:' : 'ws:';
    return session.token ? new WebSocket(address, ['Bearer', session.token]) : new WebSocket(address);
}

/** What to do about an error, if that is known. */
const ADVICE = [
    [
        /CommonName of client/,
        'With authentication enabled, the gateway rejects client certificates that name a user. Open the console at an' +
            ' address without client certificates (--listen-client-http-urls), or with a certificate that has no common name.',
    ],
    [/permission denied/, 'Log in as another user, or grant this user a role with the permission.'],
    [/not respond/, 'Check that it is running.'],
    [/not leader/, 'Another member is now the leader: open its console.'],
    [
        /no leader|request timed out|connection/,
        'Check that a majority of the members are running and can reach one another, then retry.',
    ],
    [/database space exceeded/, 'Compact old revisions, defragment, then disarm the alarm on the Cluster page.'],
    [/learner/, 'This member is a learner, which serves only a few kinds of request. Open the console of another member.'],
    [/revision has been compacted/, 'This revision no longer exists.'],
    [/Not Found|404/, 'The JSON gateway is disabled. Start the member with --enable-grpc-gateway.'],
    [/request is too large/, 'The request exceeds the --max-request-bytes of this member.'],
];

export const adviceFor = error => ADVICE.find(([pattern]) => pattern.test(error.message))?.[1] ?? '';
