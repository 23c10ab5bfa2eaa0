package io.parley.node.state;

/** An application's bytes and their media type, to be written to the log or a register. */
public record Value(String mediaType, byte[] bytes) {}
