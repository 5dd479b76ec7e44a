/** Limits for warnings and retries, which all features share. */
@NullMarked
package io.coordination.runtime.internal;

import org.jspecify.annotations.NullMarked;
