/** Calls of the JSON gateway, with addresses relative to this page, so that a proxy may put it below any path. */

const BASE = new URL('../', document.baseURI);
const LIMIT_MILLISECONDS = 60_000;

/** Numbers of gRPC's codes. */
export const Code = {
    INVALID: 3,
    NOT_FOUND: 5,
    DENIED: 7,
    EXHAUSTED: 8,
    PRECONDITION: 9,
    UNIMPLEMENTED: 12,
    UNAVAILABLE: 14,
    UNAUTHENTICATED: 16,
};

export class CallError extends Error {
    constructor(message, code) {
        super(message);
        this.code = code;
    }

    /** Whether the server wants to know who asks. */
    get wantsLogin() {
        return (
            this.code === Code.UNAUTHENTICATED ||
            this.message.includes('user name is empty') ||
            this.message.includes('invalid auth token')
        );
    }

    get denied() {
        return this.code === Code.DENIED;
    }
}

/** Who is logged in. It is forgotten with the page: nothing is written into the browser. */
export const session = {
    user: null,
    token: null,
    /** Asks for name and password, and tells whether there is a user now. */
    login: async () => false,
    /** Called when the user has changed. */
    changed: () => {},
    set(user, token) {
        this.user = user;
        this.token = token;
        this.changed();
    },
};

/** @returns {Promise<Object>} the answer; 64-bit numbers in it are texts, as JavaScript's own numbers would round them */
export async function call(path, request = {}) {
    const token = session.token;
    try {
        return await post(path, request);
    } catch (error) {
        if (error.wantsLogin && (session.token !== token || (await session.login()))) {
            return post(path, request);
        }
        throw error;
    }
}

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
        throw new CallError('This member does not respond.', Code.UNAVAILABLE);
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
