package dev.carabiner.spring;

import java.util.List;
import org.springframework.boot.context.properties.bind.Bindable;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.context.annotation.Condition;
import org.springframework.context.annotation.ConditionContext;
import org.springframework.core.type.AnnotatedTypeMetadata;

/** Unlike the condition on a property, this also finds a list in YAML. */
final class MembersAreSet implements Condition {
    @Override
    public boolean matches(ConditionContext context, AnnotatedTypeMetadata metadata) {
        return !Binder.get(context.getEnvironment())
                .bind(ClientProperties.PREFIX + ".members", Bindable.listOf(String.class))
                .orElse(List.of())
                .isEmpty();
    }
}
