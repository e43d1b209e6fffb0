// SPDX-License-Identifier: Apache-2.0
package faultline.junit;

import java.lang.reflect.Modifier;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.platform.commons.support.AnnotationSupport;

/**
 * Spring reuses an application context for later test classes, but a context only knows the brokers
 * that it started with. This class uses reflection, so that the jar has no dependencies.
 */
final class SpringContexts {
  private static final String PACKAGE = "org.springframework.test.";

  private SpringContexts() {}

  static boolean isSpringTest(Class<?> test) {
    if (test == null) return false;
    for (ExtendWith annotation : AnnotationSupport.findRepeatableAnnotations(test, ExtendWith.class))
      for (Class<?> extension : annotation.value())
        if (extension.getName().equals(PACKAGE + "context.junit.jupiter.SpringExtension")) return true;
    return !Modifier.isStatic(test.getModifiers()) && isSpringTest(test.getEnclosingClass());
  }

  /** Closes the cached context that fits this test class, if there is one, as {@code @DirtiesContext} does. */
  static void discard(Class<?> test) {
    try {
      ClassLoader loader = test.getClassLoader();
      Class<?> manager = loader.loadClass(PACKAGE + "context.TestContextManager");
      Class<?> mode = loader.loadClass(PACKAGE + "annotation.DirtiesContext$HierarchyMode");
      Object context = manager.getMethod("getTestContext").invoke(manager.getConstructor(Class.class).newInstance(test));
      loader.loadClass(PACKAGE + "context.TestContext").getMethod("markApplicationContextDirty", mode)
          .invoke(context, mode.getField("EXHAUSTIVE").get(null));
    } catch (ReflectiveOperationException error) {
      throw new IllegalStateException("cannot close the Spring context of " + test.getName(), error);
    }
  }
}
