package io.coordination.state;

import io.coordination.state.TransitionBuilder.Work;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * The default implementation of {@link TransitionContext}.
 *
 * @param rollbackCollector collects the rollbacks that actions register
 */
record DefaultTransitionContext<S, E>(
        String key, S from, S to, @Nullable E event, Consumer<Work<S, E>> rollbackCollector)
        implements TransitionContext<S, E> {

    /** Creates a context that does not accept rollbacks. */
    static <S, E> DefaultTransitionContext<S, E> withoutRollback(
            String key, S from, S to, @Nullable E event, String reason) {
        return new DefaultTransitionContext<>(key, from, to, event, rollback -> {
            throw new IllegalStateException(reason);
        });
    }

    @Override
    public void onRollback(Work<S, E> rollback) {
        rollbackCollector.accept(rollback);
    }
}
