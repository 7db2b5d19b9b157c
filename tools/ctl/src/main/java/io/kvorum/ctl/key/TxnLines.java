package io.kvorum.ctl.key;

import io.kvorum.api.etcdserverpb.Compare;
import io.kvorum.api.etcdserverpb.RequestOp;
import io.kvorum.cli.Command;
import io.kvorum.cli.CommandLine;
import io.kvorum.cli.Failure;
import io.kvorum.cli.InputLines;
import io.kvorum.cli.Invocation;
import io.kvorum.cli.Parser;
import io.kvorum.cli.Usage;
import io.kvorum.cli.text.Words;
import java.io.BufferedInputStream;
import java.io.InputStream;
import java.util.ArrayList;
import java.util.List;

/** Reads the sections of a transaction, each terminated by a blank line (T111, T114). */
final class TxnLines {
    private final Invocation invocation;
    private final InputLines lines;

    TxnLines(Invocation invocation) {
        // A put without a value must not take the rest of the transaction for it.
        this.invocation = new Invocation(
                invocation.program(),
                invocation.arguments(),
                invocation.environment(),
                invocation.directory(),
                InputStream.nullInputStream(),
                invocation.out(),
                invocation.error(),
                invocation.process());
        this.lines = new InputLines(new BufferedInputStream(invocation.in()));
    }

    List<Compare> comparisons() {
        List<Compare> comparisons = new ArrayList<>();
        for (String line = next("comparisons"); !line.isEmpty(); line = next("comparisons")) {
            comparisons.add(Comparison.parse(line, invocation.isExact()));
        }
        return comparisons;
    }

    List<RequestOp> successRequests() {
        return requests("success requests");
    }

    /** Reads the last section, which must be the end of the input. On a terminal, the blank line sends the transaction, and Ctrl-D cancels it. */
    List<RequestOp> failureRequests() {
        if (invocation.process().hasTerminal()) {
            return requests("failure requests");
        }
        List<RequestOp> requests = new ArrayList<>();
        String line = lines.next();
        for (; line != null && !line.isBlank(); line = lines.next()) {
            requests.add(request(line.strip()));
        }
        if (line != null && lines.trailingText() != null) {
            throw new Failure(
                    Failure.INVALID_INPUT,
                    "the input continues after the third blank line, which ends the transaction, and nothing was sent."
                            + " Put exactly one blank line after each section");
        }
        return requests;
    }

    /** @param section names the section in error messages */
    private List<RequestOp> requests(String section) {
        List<RequestOp> requests = new ArrayList<>();
        for (String line = next(section); !line.isEmpty(); line = next(section)) {
            requests.add(request(line));
        }
        return requests;
    }

    private String next(String section) {
        String line = lines.nextComplete();
        if (line == null) {
            // Input that was cut off must not run as a shorter transaction.
            String explanation = ": the input ended in the " + section + ", and nothing was sent. End each of the three"
                    + " sections (comparisons, success requests, failure requests) with a blank line, even if it is empty";
            throw new Failure(Failure.INVALID_INPUT, invocation.isExact() ? "EOF" : "EOF" + explanation);
        }
        return line.strip();
    }

    private RequestOp request(String text) {
        List<String> words;
        try {
            words = Words.split(text);
        } catch (IllegalArgumentException wrong) {
            throw new Failure(Failure.INVALID_INPUT, String.valueOf(wrong.getMessage()));
        }
        if (words.size() < 2) {
            throw new Failure(Failure.INVALID_INPUT, "invalid txn compare request: " + text);
        }
        Command root = new Command("", "", "").has(Put.command(), Get.command(), Delete.command());
        if (invocation.isExact()) {
            root.keepOnlyEtcdctl();
        }
        Parser.Chosen chosen = Parser.choose(root, words);
        if (chosen.command() == root) {
            throw invalid(text);
        }
        CommandLine line;
        try {
            line = Parser.parse(chosen.command(), chosen.rest());
        } catch (IllegalArgumentException wrong) {
            invocation.error().line(Usage.usage(chosen.command(), invocation.program()));
            throw invalid(text);
        }
        if (chosen.command().name().equals("put") && Put.namesStandardInput(line)) {
            throw invalid(text + " (standard input contains the transaction; name a file in --from-file)");
        }
        return switch (chosen.command().name()) {
            case "put" ->
                RequestOp.newBuilder()
                        .setRequestPut(Put.request(line, invocation))
                        .build();
            case "get" ->
                RequestOp.newBuilder().setRequestRange(Get.request(line)).build();
            default ->
                RequestOp.newBuilder()
                        .setRequestDeleteRange(Delete.request(line, invocation))
                        .build();
        };
    }

    private static Failure invalid(String text) {
        return new Failure(Failure.INVALID_INPUT, "invalid txn request: " + text);
    }
}
