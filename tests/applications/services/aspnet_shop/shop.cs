// SPDX-License-Identifier: Apache-2.0
// An ASP.NET Core service with the default host. It counts the orders that it gets over HTTP.
var app = WebApplication.CreateBuilder(args).Build();
var orders = 0;
app.MapPost("/orders/{number}", () => new { offset = Interlocked.Increment(ref orders) });
app.Run("http://*:8080");
Console.WriteLine($"shut down after {orders} orders");
