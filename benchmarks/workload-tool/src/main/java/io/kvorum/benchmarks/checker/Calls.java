package io.kvorum.benchmarks.checker;

import com.google.protobuf.Message;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.kvorum.api.etcdserverpb.CompactionRequest;
import io.kvorum.api.etcdserverpb.Compare;
import io.kvorum.api.etcdserverpb.LeaseGrantResponse;
import io.kvorum.api.etcdserverpb.LeaseLeasesResponse;
import io.kvorum.api.etcdserverpb.RangeRequest;
import io.kvorum.api.mvccpb.KeyValue;
import io.kvorum.benchmarks.endpoint.Endpoint;
import io.kvorum.benchmarks.endpoint.Leases;
import io.kvorum.benchmarks.recording.CallKind;
import io.kvorum.benchmarks.recording.Entry;
import io.kvorum.benchmarks.recording.Messages;
import io.kvorum.benchmarks.recording.Methods;
import java.io.IOException;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Repeats calls that do not wait for other calls, and compares their responses or errors. */
record Calls(Context context) {
    /** Returns whether the call succeeded on the target; a write must also have changed keys. */
    boolean check(RecordedCall call) throws IOException, Difference {
        call.sent = true;
        Message request = call.request();
        Message recorded = call.response();
        String obstacle = obstacle(call, request);
        if (obstacle != null || !prepareLeases(call, request, recorded)) {
            context.result.skip(Objects.requireNonNullElse(obstacle, CheckResult.OVERLAP));
            return false;
        }
        Message sent = context.translation.request(request);
        if (recorded instanceof LeaseGrantResponse grant && call.status.isOk()) {
            sent = Leases.grant(grant.getID());
        } else if (call.status.isOk() || !call.method.equals(Methods.AUTHENTICATE)) {
            sent = context.target.withPassword(sent);
        }
        Message actual = recorded.getDefaultInstanceForType();
        Status status = Status.OK;
        try {
            actual = context.translation.toRecorded(context.target.call(call.user, call.method, sent));
            if (call.method.equals(Methods.LEASE_GRANT)) {
                context.leases.add(leaseOf(sent));
            } else if (call.method.equals(Methods.LEASE_REVOKE)) {
                context.leases.remove(leaseOf(sent));
            } else if (request instanceof CompactionRequest compaction) {
                context.compacted = compaction.getRevision();
            }
        } catch (StatusRuntimeException failure) {
            status = statusOf(failure);
        }
        try {
            if (!describe(call.status).equals(describe(status))) {
                throw new Difference(call.describe(request), "status", describe(call.status), describe(status));
            }
            compare(call, request, recorded, actual);
        } catch (Difference difference) {
            if (mayDependOnOrder(call, status)) {
                context.result.skip(CheckResult.OVERLAP);
            } else {
                context.report(difference);
            }
        }
        return status.isOk() && CallKind.changedKeys(actual);
    }

    /** Returns the reason why a call cannot be repeated, or null. */
    private @Nullable String obstacle(RecordedCall call, Message request) {
        long oldest = Messages.parts(request)
                .mapToLong(part -> number(part, "revision"))
                .filter(revision -> revision > 0)
                .min()
                .orElse(Long.MAX_VALUE);
        String error = call.error();
        boolean dependsOnKeys =
                Stream.of("key not found", "future revision", "election: ").anyMatch(error::contains);
        if (request instanceof CompactionRequest && context.target.hasEarlierHistory()) {
            return "compactions, because the target has earlier history";
        } else if (oldest < context.start()) {
            return "calls at revisions before the starting state";
        } else if (error.contains("compacted")
                && oldest >= context.compacted + (request instanceof CompactionRequest ? 1 : 0)) {
            return "calls that failed after a compaction that was not recorded or was left out";
        } else if (call.user.equals(Entry.ADMINISTRATOR) && isDenial(error)) {
            return "calls that were denied to an unknown user";
        } else if (!call.status.isOk() && (call.overlapsAdministration || (call.overlapsWrite && dependsOnKeys))) {
            // In another order it might succeed, and change the target.
            return CheckResult.OVERLAP;
        }
        return context.translation.isUntranslatable(request) ? "calls that compare the versions of several keys" : null;
    }

    /** Gives the target the leases that a call found. Returns false if it found one gone whose keys are deleted only later. */
    private boolean prepareLeases(RecordedCall call, Message request, Message response) {
        if (call.error().contains("lease not found")) {
            return Messages.parts(request).allMatch(part -> part instanceof Compare || expire(leaseOf(part)));
        } else if (!call.status.isOk()) {
            return !call.error().contains("lease already exists") || grant(leaseOf(request));
        } else if (response instanceof LeaseLeasesResponse list) {
            Set<Long> listed = list.getLeasesList().stream().map(Calls::leaseOf).collect(Collectors.toSet());
            listed.forEach(this::grant);
            return context.leases.granted().stream().allMatch(id -> listed.contains(id) || expire(id));
        }
        long id = leaseOf(response);
        return switch (call.method) {
            case Methods.LEASE_GRANT -> expire(id);
            case Methods.LEASE_KEEP_ALIVE -> number(response, "TTL") > 0 ? grant(id) : expire(id);
            case Methods.LEASE_TIME_TO_LIVE -> number(response, "grantedTTL") > 0 ? grant(id) : expire(id);
            case Methods.LEASE_REVOKE -> grant(leaseOf(request));
            default -> true;
        };
    }

    /** Grants a lease unless it exists. Returns true, like {@link #expire} after a success. */
    boolean grant(long id) {
        if (context.leases.add(id)) {
            context.target.admin(Leases.grant(id));
        }
        return true;
    }

    /** Revokes a lease unless it has keys, and returns whether it is gone. */
    private boolean expire(long id) {
        if (!context.leases.hasKeys(id) && context.leases.remove(id)) {
            context.target.admin(Leases.revocation(id));
        }
        return !context.leases.hasKeys(id);
    }

    private static long leaseOf(Message message) {
        return number(message, "ID") + number(message, "lease");
    }

    /** Returns 0 if the message has no such field. */
    private static long number(Message message, String name) {
        var field = message.getDescriptorForType().findFieldByName(name);
        return field == null ? 0 : (Long) message.getField(field);
    }

    private static boolean mayDependOnOrder(RecordedCall call, Status actual) {
        if (call.method.startsWith(Methods.AUTH) || isDenial(describe(actual))) {
            return call.overlapsAdministration;
        }
        return call.method.equals(Methods.LEASE_TIME_TO_LIVE) && call.overlapsWrite;
    }

    private static boolean isDenial(String error) {
        return error.contains("permission denied") || error.contains("user name is empty");
    }

    /** @param actual with the recorded revisions */
    void compare(RecordedCall call, Message request, Message recorded, Message actual) throws Difference {
        Message expected = Difference.comparable(recorded, call.kind.hasExactRevision());
        Message found = Difference.comparable(actual, call.kind.hasExactRevision());
        if (!expected.equals(found)
                && Messages.parts(request)
                        .anyMatch(part -> part instanceof RangeRequest range && range.getKeysOnly())) {
            // etcd 3.7 leaves these out, unlike Kvorum and earlier releases of etcd.
            Messages.FieldMapper withoutLease = (parent, name, value) -> name.equals("lease")
                            && parent instanceof KeyValue kv
                            && kv.getValue().isEmpty()
                    ? 0L
                    : value;
            expected = Messages.mapFields(expected, withoutLease);
            found = Messages.mapFields(found, withoutLease);
            if (expected.equals(found)) {
                context.result.skip("keys-only ranges' lease IDs, which only one server returned");
            }
        }
        Difference.requireEqual(() -> call.describe(request), "response", expected, found);
        context.result.responses++;
        context.result.logins += call.method.equals(Methods.AUTHENTICATE) ? 1 : 0;
    }

    /** Rethrows a failure that means that the target is unreachable, because that is no verdict. */
    static Status statusOf(StatusRuntimeException failure) {
        if (Endpoint.isUnreachable(failure)) {
            throw failure;
        }
        return failure.getStatus();
    }

    static String describe(Status status) {
        return status.isOk() ? "OK" : status.getCode() + ": " + status.getDescription();
    }
}
