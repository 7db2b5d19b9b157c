package io.kvorum.ctl.output;

import com.google.protobuf.MessageLite;
import io.kvorum.api.etcdserverpb.Member;
import io.kvorum.api.etcdserverpb.MemberAddResponse;
import io.kvorum.api.etcdserverpb.MemberListResponse;
import io.kvorum.api.etcdserverpb.ResponseHeader;
import io.kvorum.cli.Output;
import io.kvorum.cli.output.Fields;
import io.kvorum.cli.output.Ids;
import io.kvorum.cli.output.Json;
import io.kvorum.cli.output.Table;
import io.kvorum.cli.output.View;
import java.util.List;

/** The output of the {@code member} commands (T205–T213). */
public final class MemberViews {
    private MemberViews() {}

    /** All members. */
    public static View list(MemberListResponse response) {
        return new ResponseView<>(response) {
            @Override
            protected void simple(Output out, boolean hex) {
                for (List<String> row : table().rows()) {
                    out.line(String.join(", ", row));
                }
            }

            @Override
            protected void json(Json json) {
                members(json, response.hasHeader(), response.getHeader(), null, response.getMembersList());
            }

            @Override
            protected boolean fields(Fields fields) {
                fields.header(response.getHeader());
                for (Member member : response.getMembersList()) {
                    fields.id("ID", member.getID()).quoted("Name", member.getName());
                    for (String url : member.getPeerURLsList()) {
                        fields.quoted("PeerURL", url);
                    }
                    for (String url : member.getClientURLsList()) {
                        fields.quoted("ClientURL", url);
                    }
                    fields.line("IsLearner", Boolean.toString(member.getIsLearner()))
                            .blank();
                }
                return true;
            }

            @Override
            protected Table table() {
                Table table = new Table("ID", "Status", "Name", "Peer Addrs", "Client Addrs", "Is Learner");
                for (Member member : response.getMembersList()) {
                    table.row(List.of(
                            Long.toHexString(member.getID()),
                            member.getName().isEmpty() ? "unstarted" : "started",
                            member.getName(),
                            String.join(",", member.getPeerURLsList()),
                            String.join(",", member.getClientURLsList()),
                            Boolean.toString(member.getIsLearner())));
                }
                return table;
            }
        };
    }

    /** A member that was added. */
    public static View added(MemberAddResponse added) {
        return new MembershipChange(added.getHeader(), added.getMembersList(), added) {
            @Override
            protected void simple(Output out, boolean hex) {
                Member member = added.getMember();
                out.line("Member " + Ids.padded(member.getID()) + " added"
                        + (member.getIsLearner() ? " as learner" : "") + " to cluster "
                        + Ids.padded(added.getHeader().getClusterId()));
            }

            @Override
            protected void json(Json json) {
                members(json, added.hasHeader(), added.getHeader(), added.getMember(), added.getMembersList());
            }
        };
    }

    /**
     * A member that was changed or removed.
     *
     * @param change the words between the member ID and "cluster", such as "removed from"
     */
    public static View changed(
            long id, String change, ResponseHeader header, List<Member> members, MessageLite response) {
        return new MembershipChange(header, members, response) {
            @Override
            protected void simple(Output out, boolean hex) {
                out.line("Member " + Ids.padded(id) + " " + change + " cluster " + Ids.padded(header.getClusterId()));
            }
        };
    }

    private static void members(
            Json json,
            boolean hasHeader,
            ResponseHeader header,
            @org.jspecify.annotations.Nullable Member member,
            List<Member> members) {
        json.begin('{').memberHeader(hasHeader, header);
        if (member != null) {
            json.begin("member", '{').member(member);
        }
        json.members(members).end('}');
    }

    /** T48: membership changes do not support the fields format. */
    private abstract static class MembershipChange extends ResponseView<MessageLite> {
        private final ResponseHeader header;
        private final List<Member> members;

        MembershipChange(ResponseHeader header, List<Member> members, MessageLite response) {
            super(response);
            this.header = header;
            this.members = members;
        }

        @Override
        protected void json(Json json) {
            members(json, true, header, null, members);
        }
    }
}
