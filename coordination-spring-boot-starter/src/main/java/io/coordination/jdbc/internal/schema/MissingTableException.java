package io.coordination.jdbc.internal.schema;

import io.coordination.lock.internal.PermanentFailure;
import java.sql.SQLException;
import java.sql.SQLSyntaxErrorException;
import org.springframework.jdbc.BadSqlGrammarException;
import org.springframework.util.StringUtils;

/** Thrown if a table, a column or a privilege is missing. Its message and that of its {@link SQLException} have the remedy. */
public final class MissingTableException extends BadSqlGrammarException {

    private static final long serialVersionUID = 1L;

    /** Begins in lower case, so that it can follow other text. */
    final String reason;

    MissingTableException(String reason, String sql, SQLException original) {
        super("", sql, new ExplainedException(reason, original));
        this.reason = reason;
    }

    @Override
    public String getMessage() {
        return StringUtils.capitalize(reason);
    }

    /** Has the original as a suppressed exception rather than as its cause, because many logs show only the innermost message. */
    private static final class ExplainedException extends SQLSyntaxErrorException implements PermanentFailure {
        private static final long serialVersionUID = 1L;

        ExplainedException(String reason, SQLException original) {
            super(StringUtils.capitalize(reason), original.getSQLState(), original.getErrorCode());
            addSuppressed(original);
        }
    }
}
