package io.kvorum.ctl.output;

import com.google.protobuf.MessageLite;
import io.kvorum.api.etcdserverpb.ResponseHeader;
import io.kvorum.cli.Output;
import io.kvorum.cli.output.Fields;
import io.kvorum.cli.output.Json;

/** The output of a change that returns no data: a confirmation message, or the response header. */
public class Change extends ResponseView<MessageLite> {
    private final String sentence;
    private final boolean hasHeader;
    private final ResponseHeader header;

    /** Creates the view from the confirmation message and the response. */
    public Change(String sentence, boolean hasHeader, ResponseHeader header, MessageLite response) {
        super(response);
        this.sentence = sentence;
        this.hasHeader = hasHeader;
        this.header = header;
    }

    @Override
    protected void simple(Output out, boolean hex) {
        out.line(sentence);
    }

    @Override
    protected void json(Json json) {
        json.begin('{').header(hasHeader, header).end('}');
    }

    @Override
    protected boolean fields(Fields fields) {
        fields.header(header);
        return true;
    }
}
