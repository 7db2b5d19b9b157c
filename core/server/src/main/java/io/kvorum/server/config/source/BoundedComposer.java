package io.kvorum.server.config.source;

import java.util.Optional;
import java.util.function.Supplier;
import org.snakeyaml.engine.v2.api.LoadSettings;
import org.snakeyaml.engine.v2.common.Anchor;
import org.snakeyaml.engine.v2.composer.Composer;
import org.snakeyaml.engine.v2.exceptions.ComposerException;
import org.snakeyaml.engine.v2.nodes.MappingNode;
import org.snakeyaml.engine.v2.nodes.Node;
import org.snakeyaml.engine.v2.nodes.SequenceNode;
import org.snakeyaml.engine.v2.parser.ParserImpl;
import org.snakeyaml.engine.v2.scanner.StreamReader;
import org.snakeyaml.engine.v2.schema.CoreSchema;

/** Reads YAML documents. The library alone would overflow the stack on deep nesting, and merge a mapping into itself without end. */
final class BoundedComposer extends Composer {
    private static final int DEPTH_MAX = 64;
    private static final LoadSettings SETTINGS = LoadSettings.builder()
            .setSchema(new CoreSchema())
            .setAllowNonScalarKeys(true)
            .build();

    private int depth;

    BoundedComposer(String text) {
        super(SETTINGS, new ParserImpl(SETTINGS, new StreamReader(SETTINGS, text)));
    }

    @Override
    protected SequenceNode composeSequenceNode(Optional<Anchor> anchor) {
        return nested(() -> super.composeSequenceNode(anchor));
    }

    @Override
    protected Node composeMappingNode(Optional<Anchor> anchor) {
        return nested(() -> super.composeMappingNode(anchor));
    }

    private <T> T nested(Supplier<T> collection) {
        if (++depth > DEPTH_MAX) {
            throw new ComposerException(
                    "it is nested too deeply", parser.peekEvent().getStartMark());
        }
        T node = collection.get();
        depth--;
        return node;
    }

    @Override
    protected MappingNode asMappingNode(Node merged) {
        if (merged instanceof MappingNode mapping && !mapping.isRecursive()) {
            return mapping;
        }
        throw new ComposerException("expected a mapping", merged.getStartMark());
    }
}
