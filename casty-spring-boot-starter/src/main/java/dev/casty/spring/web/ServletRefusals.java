package dev.casty.spring.web;

import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.lang.reflect.UndeclaredThrowableException;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.springframework.context.ApplicationContext;
import org.springframework.web.servlet.HandlerExceptionResolver;
import org.springframework.web.servlet.ModelAndView;
import org.springframework.web.servlet.config.annotation.WebMvcConfigurer;

/** Passes a refusal to Spring MVC's exception resolvers in place of the failed ask, if {@link Refusals} selects it. */
public final class ServletRefusals implements WebMvcConfigurer {
    private final Refusals refusals;

    public ServletRefusals(ApplicationContext context) {
        refusals = new Refusals(context);
    }

    @Override
    public void extendHandlerExceptionResolvers(List<HandlerExceptionResolver> resolvers) {
        resolvers.addFirst(new Resolver(resolvers));
    }

    private final class Resolver implements HandlerExceptionResolver {
        /** Spring's own list, to which later configurers may still add. */
        private final List<HandlerExceptionResolver> all;

        Resolver(List<HandlerExceptionResolver> all) {
            this.all = all;
        }

        @Override
        public @Nullable ModelAndView resolveException(
                HttpServletRequest request, HttpServletResponse response, @Nullable Object handler, Exception thrown) {
            var selected = refusals.select(thrown, handler);
            if (selected.equals(thrown)) {
                return null;
            }
            for (var each : all) {
                var view = each.equals(this) ? null : each.resolveException(request, response, handler, selected);
                if (view != null) {
                    return view;
                }
            }
            // The filters come next. Returning null would give the failed ask to a catch-all handler instead.
            throw selected instanceof RuntimeException unchecked
                    ? unchecked
                    : new UndeclaredThrowableException(selected);
        }
    }
}
