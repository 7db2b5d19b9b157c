package io.kvorum.ctl.output;

import io.kvorum.api.etcdserverpb.WatchResponse;
import io.kvorum.api.mvccpb.Event;
import io.kvorum.cli.Output;
import io.kvorum.cli.output.Fields;
import io.kvorum.cli.output.Json;

/** The events of a watch (T141–T143). */
public final class WatchView extends ResponseView<WatchResponse> {
    public WatchView(WatchResponse response) {
        super(response);
    }

    @Override
    protected void simple(Output out, boolean hex) {
        for (Event event : response.getEventsList()) {
            out.line(event.getType().name());
            if (event.hasPrevKv()) {
                RowText.print(out, hex, event.getPrevKv());
            }
            RowText.print(out, hex, event.getKv());
        }
    }

    @Override
    protected void json(Json json) {
        json.begin('{').begin("Header", '{').headerMembers(response.getHeader()).end('}');
        if (response.getEventsCount() == 0) {
            json.always("Events", "null");
        } else {
            json.begin("Events", '[');
            for (Event event : response.getEventsList()) {
                json.begin('{')
                        .number("type", event.getTypeValue())
                        .begin("kv", '{')
                        .row(event.getKv());
                if (event.hasPrevKv()) {
                    json.begin("prev_kv", '{').row(event.getPrevKv());
                }
                json.end('}');
            }
            json.end(']');
        }
        json.always("CompactRevision", Long.toString(response.getCompactRevision()))
                .always("Canceled", Boolean.toString(response.getCanceled()))
                .always("Created", Boolean.toString(response.getCreated()))
                .always("CancelReason", Json.quote(response.getCancelReason()))
                .end('}');
    }

    @Override
    protected boolean fields(Fields fields) {
        fields.header(response.getHeader());
        for (Event event : response.getEventsList()) {
            fields.line("Type", event.getType().name());
            if (event.hasPrevKv()) {
                fields.row("Prev", event.getPrevKv());
            }
            fields.row("", event.getKv());
        }
        return true;
    }
}
