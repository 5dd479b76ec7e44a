package io.coordination.spring.internal.properties;

import java.util.List;
import java.util.StringJoiner;
import org.springframework.boot.autoconfigure.condition.ConditionOutcome;
import org.springframework.core.env.Environment;

/**
 * The outcome of a condition that depends on properties. Ahead-of-time processing finds it in Spring Boot's report of
 * the conditions. The outcomes of the members of a nested condition are not in that report.
 */
public final class SettingOutcome extends ConditionOutcome {

    /** The settings that would require other beans if their result changed. */
    public final List<Setting> decisive;

    private SettingOutcome(boolean isMatch, List<Setting> decisive, String message) {
        super(isMatch, message);
        this.decisive = decisive;
    }

    /** For beans that must exist exactly if the setting matches. */
    public static SettingOutcome of(Setting setting, Environment environment) {
        List<String> found = setting.read(environment);
        String message = setting.property() + " is " + Setting.describeValue(found);
        return new SettingOutcome(setting.matches(found), List.of(setting), message);
    }

    /** For beans that any of the settings needs. They read these properties themselves, so they may exist without need. */
    public static SettingOutcome neededByAny(Environment environment, Setting... settings) {
        StringJoiner message = new StringJoiner(", and ");
        for (Setting setting : settings) {
            SettingOutcome outcome = of(setting, environment);
            if (outcome.isMatch()) {
                return new SettingOutcome(true, List.of(), String.valueOf(outcome.getMessage()));
            }
            message.add(outcome.getMessage());
        }
        return new SettingOutcome(false, List.of(settings), message.toString());
    }
}
