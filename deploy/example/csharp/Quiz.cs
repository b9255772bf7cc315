// Plays one round of the quiz with random guesses. Its argument is the gateway's URL.
using System;
using System.Threading.Tasks;
using Teahouse;

using var client = new TeahouseClient(args.Length > 0 ? args[0] : "http://127.0.0.1:7700");
var result = new TaskCompletionSource<Table>(TaskCreationOptions.RunContinuationsAsynchronously);
var random = new Random();

client.StateChanged += (_, state) => Console.WriteLine(state);
client.Prompted += async (_, prompt) =>
{
    JsonValue guess = prompt.Moves[random.Next(prompt.Moves.Count)];
    Console.WriteLine($"Guessing {guess}");
    try
    {
        if (!await client.MoveAsync(prompt, guess)) Console.WriteLine("Too late");
    }
    catch (TeahouseException error)
    {
        result.TrySetException(error);
    }
};
client.RoundEnded += (_, table) => result.TrySetResult(table);
client.TableLost += (_, error) => result.TrySetException(error);
client.SessionEnded += (_, error) => result.TrySetException(error);

await client.LoginAsGuestAsync("Sharp");
await client.JoinQueueAsync("quiz");
Table end = await result.Task;
for (int seat = 0; seat < end.Seats.Count; seat++) Console.WriteLine($"{end.Seats[seat].Name}: {end.Totals[seat]}");
