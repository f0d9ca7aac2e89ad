const simpul = require("simpul");

test("spyOn replaces an export, and restores it", () => {
  const spy = jest.spyOn(simpul, "currentJob").mockReturnValue({ id: "mocked" });
  expect(require("simpul").currentJob().id).toBe("mocked");
  spy.mockRestore();
  expect(() => simpul.currentJob()).toThrow();
});

test("an automatic mock has the methods of the client", () => {
  const { Simpul } = jest.createMockFromModule("simpul");
  expect(jest.isMockFunction(new Simpul().withLock)).toBe(true);
});
