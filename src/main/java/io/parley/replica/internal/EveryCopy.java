package io.parley.replica.internal;

/**
 * Marks a feed's {@code LostWrites} as that of a consumer that decides itself which entry with an
 * identity counts. The feed then delivers every copy.
 */
public interface EveryCopy {}
