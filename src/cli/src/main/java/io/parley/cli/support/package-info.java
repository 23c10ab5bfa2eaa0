/** What the commands share: the terminal, files, HTTP and exit codes. */
@NullMarked
package io.parley.cli.support;

import org.jspecify.annotations.NullMarked;
