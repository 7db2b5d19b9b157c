package io.kvorum.transport.http.json;

import com.google.protobuf.ByteString;
import com.google.protobuf.CodedInputStream;
import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Message;
import io.kvorum.api.answer.Answer;
import io.kvorum.api.answer.DeleteRangeAnswer;
import io.kvorum.api.answer.Header;
import io.kvorum.api.answer.OperationAnswer;
import io.kvorum.api.answer.PutAnswer;
import io.kvorum.api.answer.RangeAnswer;
import io.kvorum.api.answer.TxnAnswer;
import io.kvorum.api.etcdserverpb.DeleteRangeResponse;
import io.kvorum.api.etcdserverpb.PutResponse;
import io.kvorum.api.etcdserverpb.RangeResponse;
import io.kvorum.api.etcdserverpb.ResponseOp;
import io.kvorum.api.etcdserverpb.TxnResponse;
import io.kvorum.api.mvccpb.KeyValue;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;

/**
 * The fields that are set in a message, or in an answer that stands for one, in the order of their declaration. What
 * stands in a field of an answer stays as it is: a row in wire form, another answer, or a list of such.
 *
 * @param field the field
 * @param value its value: a list, a scalar, or what {@link #of} understands
 */
record AnswerFields(FieldDescriptor field, Object value) {
    /** An answer inside a transaction, with the {@code ResponseOp} around it. */
    private record Operation(OperationAnswer answer) {}

    /** The set fields of a message, of an answer of the key-value service, or of a row in wire form. */
    static List<AnswerFields> of(Object value) {
        if (value instanceof Message message) {
            return ofMessage(message);
        } else if (value instanceof ByteString row) {
            return ofMessage(parse(row));
        } else if (value instanceof Operation operation) {
            return ofOperation(operation.answer());
        } else if (value instanceof RangeAnswer range) {
            return new Builder(RangeResponse.getDescriptor())
                    .header(range.header())
                    .add(
                            RangeResponse.KVS_FIELD_NUMBER,
                            range.rows(),
                            !range.rows().isEmpty())
                    .add(RangeResponse.MORE_FIELD_NUMBER, true, range.more())
                    .add(RangeResponse.COUNT_FIELD_NUMBER, range.count(), range.count() != 0)
                    .fields;
        } else if (value instanceof PutAnswer put) {
            return new Builder(PutResponse.getDescriptor())
                    .header(put.header())
                    .add(PutResponse.PREV_KV_FIELD_NUMBER, put.previousRow(), put.previousRow() != null)
                    .fields;
        } else if (value instanceof DeleteRangeAnswer deletion) {
            List<ByteString> rows = deletion.previousRows();
            return new Builder(DeleteRangeResponse.getDescriptor())
                    .header(deletion.header())
                    .add(DeleteRangeResponse.DELETED_FIELD_NUMBER, deletion.deleted(), deletion.deleted() != 0)
                    .add(DeleteRangeResponse.PREV_KVS_FIELD_NUMBER, rows, !rows.isEmpty())
                    .fields;
        } else if (value instanceof TxnAnswer txn) {
            List<Operation> operations =
                    txn.operations().stream().map(Operation::new).toList();
            return new Builder(TxnResponse.getDescriptor())
                    .header(txn.header())
                    .add(TxnResponse.SUCCEEDED_FIELD_NUMBER, true, txn.succeeded())
                    .add(TxnResponse.RESPONSES_FIELD_NUMBER, operations, !operations.isEmpty())
                    .fields;
        } else if (value instanceof Answer<?> other) {
            return ofMessage((Message) other.toMessage());
        }
        throw new IllegalArgumentException("unsupported response type: " + value.getClass());
    }

    private static List<AnswerFields> ofOperation(OperationAnswer answer) {
        int number;
        if (answer instanceof RangeAnswer) {
            number = ResponseOp.RESPONSE_RANGE_FIELD_NUMBER;
        } else if (answer instanceof PutAnswer) {
            number = ResponseOp.RESPONSE_PUT_FIELD_NUMBER;
        } else if (answer instanceof DeleteRangeAnswer) {
            number = ResponseOp.RESPONSE_DELETE_RANGE_FIELD_NUMBER;
        } else {
            number = ResponseOp.RESPONSE_TXN_FIELD_NUMBER;
        }
        return new Builder(ResponseOp.getDescriptor()).add(number, answer, true).fields;
    }

    private static List<AnswerFields> ofMessage(Message message) {
        List<AnswerFields> fields = new ArrayList<>();
        for (FieldDescriptor field : message.getDescriptorForType().getFields()) {
            boolean present = field.isRepeated() ? message.getRepeatedFieldCount(field) > 0 : message.hasField(field);
            if (present) {
                fields.add(new AnswerFields(field, message.getField(field)));
            }
        }
        return fields;
    }

    /** The row as an object whose key and value share the row's bytes. */
    private static KeyValue parse(ByteString row) {
        CodedInputStream in = row.newCodedInput();
        in.enableAliasing(true);
        try {
            return KeyValue.parseFrom(in);
        } catch (IOException cause) {
            throw new IllegalStateException("a response contains a row that is not a valid protobuf message", cause);
        }
    }

    private static final class Builder {
        private final Descriptor message;
        private final List<AnswerFields> fields = new ArrayList<>();

        Builder(Descriptor message) {
            this.message = message;
        }

        Builder header(Header header) {
            return header == null ? this : add(1, header.toMessage(), true);
        }

        Builder add(int number, Object value, boolean present) {
            if (present) {
                fields.add(new AnswerFields(message.findFieldByNumber(number), value));
            }
            return this;
        }
    }
}
