// SPDX-License-Identifier: Apache-2.0
// The binding of SLF4J 1.7 for Driver.java: prints the library's warnings and errors, one line each.
// A logging framework would need more jars, and seconds to start.
package org.slf4j.impl;

import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.util.Arrays;
import org.slf4j.ILoggerFactory;
import org.slf4j.Logger;
import org.slf4j.helpers.FormattingTuple;
import org.slf4j.helpers.MessageFormatter;

public class StaticLoggerBinder {
  public static String REQUESTED_API_VERSION = "1.7.36";
  static final Logger logger = (Logger) Proxy.newProxyInstance(
      Logger.class.getClassLoader(), new Class<?>[] {Logger.class}, (self, method, words) -> call(method, words));

  static Object call(Method method, Object[] words) {
    String name = method.getName();
    if (name.startsWith("is")) return name.equals("isWarnEnabled") || name.equals("isErrorEnabled");
    if (method.getReturnType() == String.class) return "kafka";
    if ((name.equals("warn") || name.equals("error")) && words[0] instanceof String pattern) {
      Object[] values = words.length == 2 && words[1] instanceof Object[] list ? list : Arrays.copyOfRange(words, 1, words.length);
      FormattingTuple line = MessageFormatter.arrayFormat(pattern, values);
      String text = line.getMessage() + (line.getThrowable() == null ? "" : " " + line.getThrowable());
      System.out.println("warning " + text.replace('\n', ' '));
    }
    return null;
  }

  public static StaticLoggerBinder getSingleton() { return new StaticLoggerBinder(); }
  public ILoggerFactory getLoggerFactory() { return name -> logger; }
  public String getLoggerFactoryClassStr() { return getClass().getName(); }
}
