/** What the page Cluster changes, each behind a question. The server judges who may do it. */
import {element} from './dom.js';
import {call, CallError} from './api.js';
import {ask, field, say} from './dialog.js';

/** Roles grant keys. No grant but the role root helps here, so the usual advice would mislead. */
async function administer(path, request) {
    try {
        return await call(path, request);
    } catch (error) {
        throw error.denied ? new CallError('Only users with the role root may do this.', error.code) : error;
    }
}

/** @param others members that may lead, with name, ID, and whether they are reachable */
export async function moveLeader(others) {
    const select = element(
        'select',
        {},
        others.map(member =>
            element(
                'option',
                {value: member.ID, disabled: !member.reachable},
                member.reachable ? member.name : `${member.name} (not reachable)`,
            ),
        ),
    );
    const done = await ask({
        title: 'Move the leader?',
        text: 'Writes pause briefly during the transfer.',
        fields: [field('To', select)],
        action: 'Move',
        run: () => administer('maintenance/transfer-leadership', {targetID: select.value}),
    });
    done && say(`${others.find(member => member.ID === select.value).name} is now the leader.`);
}

/** @param {string} revision the present one */
export async function compact(revision) {
    let result = 'Compacted.';
    const done = await ask({
        title: 'Compact the history?',
        text:
            `All members discard values that were overwritten or deleted before revision ${BigInt(revision).toLocaleString('en')}.` +
            ' Keys keep their current value. Defragment afterwards to free the disk space.',
        action: 'Compact',
        danger: true,
        run: () =>
            administer('kv/compaction', {revision, physical: true}).catch(error => {
                if (!/has been compacted/.test(error.message)) {
                    throw error;
                }
                result = 'The history is already compacted.';
            }),
    });
    done && say(result);
}

/** @param {string} name of the member that serves this page: others are asked at their own */
export async function defragment(name) {
    const done = await ask({
        title: `Defragment ${name}?`,
        text: 'This returns unused space to the file system. The member may respond slowly meanwhile.',
        action: 'Defragment',
        run: () => administer('maintenance/defragment'),
    });
    done && say('Defragmented.');
}

/** @param {string} name of the member that raised it */
export async function disarm(alarm, name) {
    let response;
    const done = await ask({
        title: `Disarm the alarm ${alarm.alarm}?`,
        text: `It is raised again if its cause persists on ${name}.`,
        action: 'Disarm',
        run: async () => {
            const request = {action: 'DEACTIVATE', memberID: alarm.memberID, alarm: alarm.alarm};
            response = await administer('maintenance/alarm', request);
        },
    });
    done && say(response.alarms?.length ? 'Disarmed.' : 'Not disarmed: this alarm ends only with its cause.');
}
