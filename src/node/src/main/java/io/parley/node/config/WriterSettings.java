package io.parley.node.config;

/**
 * Bounds of the writer.
 *
 * @param queueCount writes that may wait
 * @param queueBytes the total size of waiting writes
 * @param batchCount writes that one transaction takes
 * @param batchBytes the total size of one transaction's writes; a single write may exceed it
 */
public record WriterSettings(int queueCount, long queueBytes, int batchCount, long batchBytes) {}
