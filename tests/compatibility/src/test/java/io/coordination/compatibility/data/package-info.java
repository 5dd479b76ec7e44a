/**
 * Data of released states, opened by today's product, and the other way round. {@code StoredDataTests} has the table, {@code Sample} what is stored and what has to become
 * of it, {@code Format} the released states. {@code SampleWriter} writes the files under {@code format-1} and later ones.
 */
@NullMarked
package io.coordination.compatibility.data;

import org.jspecify.annotations.NullMarked;
