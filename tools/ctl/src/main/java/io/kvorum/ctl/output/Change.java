package io.kvorum.ctl.output;

import com.google.protobuf.MessageLite;
import io.kvorum.api.etcdserverpb.ResponseHeader;
import io.kvorum.ctl.cli.Output;

/** A change of which there is nothing to tell but that it was made: a sentence, or the header of the answer. */
public class Change extends View {
    private final String sentence;
    private final boolean hasHeader;
    private final ResponseHeader header;
    private final MessageLite answer;

    /** What was changed, and the answer with its header. */
    public Change(String sentence, boolean hasHeader, ResponseHeader header, MessageLite answer) {
        this.sentence = sentence;
        this.hasHeader = hasHeader;
        this.header = header;
        this.answer = answer;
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

    @Override
    protected MessageLite message() {
        return answer;
    }
}
