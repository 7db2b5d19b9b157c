package io.kvorum.ctl.output;

import com.google.protobuf.ByteString;
import com.google.protobuf.MessageLite;
import io.kvorum.api.etcdserverpb.LeaseGrantResponse;
import io.kvorum.api.etcdserverpb.LeaseKeepAliveResponse;
import io.kvorum.api.etcdserverpb.LeaseLeasesResponse;
import io.kvorum.api.etcdserverpb.LeaseRevokeResponse;
import io.kvorum.api.etcdserverpb.LeaseStatus;
import io.kvorum.api.etcdserverpb.LeaseTimeToLiveResponse;
import io.kvorum.api.etcdserverpb.ResponseHeader;
import io.kvorum.cli.Failure;
import io.kvorum.cli.Output;
import io.kvorum.cli.output.Fields;
import io.kvorum.cli.output.Ids;
import io.kvorum.cli.output.Json;
import io.kvorum.cli.output.View;
import java.util.ArrayList;
import java.util.List;

/** The output of the lease commands (T160–T169). In JSON, the header's fields are at the top level. */
public final class LeaseViews {
    private LeaseViews() {}

    /** A lease that was granted. */
    public static View granted(LeaseGrantResponse response) {
        return new LeaseView(response.getHeader()) {
            @Override
            protected void simple(Output out, boolean hex) {
                out.line("lease " + Ids.lease(response.getID()) + " granted with TTL(" + response.getTTL() + "s)");
            }

            @Override
            void members(Json json) {
                json.always("ID", Long.toString(response.getID()))
                        .always("TTL", Long.toString(response.getTTL()))
                        .always("Error", Json.quote(response.getError()));
            }

            @Override
            void lines(Fields fields) {
                fields.lease("ID", response.getID()).number("TTL", response.getTTL());
            }
        };
    }

    /** A lease that was renewed. */
    public static View renewed(LeaseKeepAliveResponse response) {
        return new LeaseView(response.getHeader()) {
            @Override
            protected void simple(Output out, boolean hex) {
                out.line("lease " + Ids.lease(response.getID()) + " keepalived with TTL(" + response.getTTL() + ")");
            }

            @Override
            void members(Json json) {
                json.always("ID", Long.toString(response.getID())).always("TTL", Long.toString(response.getTTL()));
            }

            @Override
            void lines(Fields fields) {
                fields.lease("ID", response.getID()).number("TTL", response.getTTL());
            }
        };
    }

    /** The remaining TTL of a lease. */
    public static View timeToLive(LeaseTimeToLiveResponse response, boolean keys) {
        return new LeaseView(response.getHeader()) {
            @Override
            protected void simple(Output out, boolean hex) {
                out.print("lease " + Ids.lease(response.getID()));
                if (response.getGrantedTTL() == 0 && response.getTTL() == -1) {
                    out.line(" already expired");
                    return;
                }
                out.print(
                        " granted with TTL(" + response.getGrantedTTL() + "s), remaining(" + response.getTTL() + "s)");
                if (keys) {
                    out.print(", attached keys([");
                    for (int i = 0; i < response.getKeysCount(); i++) {
                        out.print(i == 0 ? "" : " ").print(response.getKeys(i));
                    }
                    out.print("])");
                }
                out.print("\n");
            }

            @Override
            void members(Json json) {
                json.always("id", Long.toString(response.getID()))
                        .always("ttl", Long.toString(response.getTTL()))
                        .always("granted-ttl", Long.toString(response.getGrantedTTL()));
                if (response.getKeysCount() == 0) {
                    json.always("keys", "null");
                    return;
                }
                json.begin("keys", '[');
                for (ByteString key : response.getKeysList()) {
                    json.element("\"" + Json.base64(key) + "\"");
                }
                json.end(']');
            }

            @Override
            void lines(Fields fields) {
                fields.lease("ID", response.getID())
                        .number("TTL", response.getTTL())
                        .number("GrantedTTL", response.getGrantedTTL());
                for (ByteString key : response.getKeysList()) {
                    fields.quoted("Key", key);
                }
            }
        };
    }

    /** All leases. */
    public static View list(LeaseLeasesResponse response) {
        return new LeaseView(response.getHeader()) {
            @Override
            protected void simple(Output out, boolean hex) {
                out.line("found " + response.getLeasesCount() + " leases");
                for (LeaseStatus lease : response.getLeasesList()) {
                    out.line(Ids.lease(lease.getID()));
                }
            }

            @Override
            void members(Json json) {
                List<String> ids = new ArrayList<>();
                for (LeaseStatus lease : response.getLeasesList()) {
                    ids.add("{\"id\":" + lease.getID() + "}");
                }
                json.always("leases", "[" + String.join(",", ids) + "]");
            }

            @Override
            void lines(Fields fields) {
                for (LeaseStatus lease : response.getLeasesList()) {
                    fields.lease("ID", lease.getID());
                }
            }
        };
    }

    /** A lease that was revoked. */
    public static View revoked(long id, LeaseRevokeResponse response) {
        return new Change("lease " + Ids.lease(id) + " revoked", response.hasHeader(), response.getHeader(), response) {
            @Override
            protected MessageLite message() {
                // T46. Scripts can rely only on this prefix: the rest of etcdctl's message is memory addresses.
                throw new Failure(
                        Failure.BAD_FEATURE, "marshal unsupported for type *clientv3.LeaseRevokeResponse (&{{{} []})");
            }
        };
    }

    /** Prints the header; subclasses add the JSON fields and the lines after it. */
    private abstract static class LeaseView extends View {
        private final ResponseHeader header;

        LeaseView(ResponseHeader header) {
            this.header = header;
        }

        abstract void members(Json json);

        abstract void lines(Fields fields);

        @Override
        protected void json(Json json) {
            members(json.begin('{').headerMembers(header));
            json.end('}');
        }

        @Override
        protected boolean fields(Fields fields) {
            lines(fields.header(header));
            return true;
        }

        /** T55: the header alone. */
        @Override
        protected MessageLite message() {
            return header;
        }
    }
}
