/** Methods that run as an operation. Start at {@code OperationMethod}. */
@NullMarked
package io.coordination.spring.method.internal.operation;

import org.jspecify.annotations.NullMarked;
