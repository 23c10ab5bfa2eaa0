/** The archive's stores: a folder, and a bucket of an S3-compatible service. */
@NullMarked
package io.parley.archive.store;

import org.jspecify.annotations.NullMarked;
